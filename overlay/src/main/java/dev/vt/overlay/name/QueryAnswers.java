package dev.vt.overlay.name;

import dev.vt.overlay.address.Ipv6Prefix;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/** Builds the responses to queries for names in the cluster's zone. Pure. */
final class QueryAnswers {
    private static final int MAX_ADDRESSES = 8;
    private static final Name ZONE = Name.fromConstantString(Zone.NAME + ".");
    private static final Pattern SERVICE = Pattern.compile("_(\\d{1,5})\\._tcp\\.(.+)");

    private QueryAnswers() {}

    /** Returns whether the question is in the cluster's zone or for the address of an alias. Others are forwarded upstream. */
    static boolean isOurs(Zone zone, Ipv6Prefix client, Record question) {
        return question.getName().subdomain(ZONE)
                || aliasTarget(zone, client, question).isPresent();
    }

    private static Optional<String> aliasTarget(Zone zone, Ipv6Prefix client, Record question) {
        return zone.aliasTarget(client, question.getName().toString(true).toLowerCase(Locale.ROOT))
                .filter(_ -> question.getType() == Type.A || question.getType() == Type.AAAA);
    }

    /**
     * @param ipv4 whether the client can use the IPv4 addresses of members
     * @param query a standard query with one question, in the zone
     * @param rotation the round-robin offset into the list of addresses
     */
    static Message answer(Zone zone, Ipv6Prefix client, boolean ipv4, Message query, int rotation) {
        Record question = query.getQuestion();
        Message out = reply(query, Rcode.NOERROR);
        out.getHeader().setFlag(Flags.AA);
        String relative = question.getName().equals(ZONE)
                ? ""
                : question.getName().relativize(ZONE).toString(true).toLowerCase(Locale.ROOT);
        Matcher service = SERVICE.matcher(relative);
        Optional<Integer> port = service.matches() ? Optional.of(Integer.valueOf(service.group(1))) : Optional.empty();
        String target = service.matches()
                ? service.group(2)
                : aliasTarget(zone, client, question).orElse(relative);
        if (!(zone.lookUp(client, target) instanceof Zone.Answer.Found found)
                || port.map(wanted -> !found.ports().contains(wanted)).orElse(false)) {
            // The apex exists, without addresses.
            if (!relative.isEmpty()) {
                out.getHeader().setRcode(Rcode.NXDOMAIN);
            }
            out.addRecord(authority(zone), Section.AUTHORITY);
            return out;
        }
        List<Zone.Address> chosen = rotated(found.addresses(), rotation);
        List<String> addresses =
                chosen.stream().map(address -> address.ipv6().address()).toList();
        List<String> ipv4Addresses = chosen.stream()
                .filter(_ -> ipv4)
                .flatMap(address -> address.ipv4().stream())
                .toList();
        long ttl = zone.ttlSeconds();
        if (port.isPresent() && isAsked(question, Type.SRV)) {
            Name host = absolute(target);
            out.addRecord(new SRVRecord(question.getName(), DClass.IN, ttl, 0, 0, port.get(), host), Section.ANSWER);
            addresses.forEach(address -> out.addRecord(aaaa(host, address, ttl), Section.ADDITIONAL));
        }
        if (port.isEmpty() && isAsked(question, Type.AAAA)) {
            addresses.forEach(address -> out.addRecord(aaaa(question.getName(), address, ttl), Section.ANSWER));
        }
        if (port.isEmpty() && isAsked(question, Type.A)) {
            ipv4Addresses.forEach(address -> out.addRecord(a(question.getName(), address, ttl), Section.ANSWER));
        }
        if (out.getSection(Section.ANSWER).isEmpty()) {
            out.addRecord(authority(zone), Section.AUTHORITY);
        }
        return out;
    }

    /** Returns a response without records. */
    static Message reply(Message query, int rcode) {
        Message out = new Message(query.getHeader().getID());
        Header header = out.getHeader();
        header.setFlag(Flags.QR);
        header.setOpcode(query.getHeader().getOpcode());
        if (query.getHeader().getFlag(Flags.RD)) {
            header.setFlag(Flags.RD);
        }
        header.setFlag(Flags.RA);
        header.setRcode(rcode);
        if (query.getQuestion() != null) {
            out.addRecord(query.getQuestion(), Section.QUESTION);
        }
        return out;
    }

    /** Returns whether this is a standard query with one question of class IN. */
    static boolean isUsable(Message query) {
        return !query.getHeader().getFlag(Flags.QR)
                && query.getHeader().getOpcode() == Opcode.QUERY
                && query.getHeader().getCount(Section.QUESTION) == 1
                && query.getQuestion() != null
                && query.getQuestion().getDClass() == DClass.IN;
    }

    private static boolean isAsked(Record question, int type) {
        return question.getType() == type || question.getType() == Type.ANY;
    }

    private static List<Zone.Address> rotated(List<Zone.Address> addresses, int rotation) {
        List<Zone.Address> out = new ArrayList<>(addresses);
        if (!out.isEmpty()) {
            Collections.rotate(out, -Math.floorMod(rotation, out.size()));
        }
        return out.subList(0, Math.min(MAX_ADDRESSES, out.size()));
    }

    static Record a(Name owner, String address, long ttl) {
        return new ARecord(owner, DClass.IN, ttl, InetAddress.ofLiteral(address));
    }

    static Record aaaa(Name owner, String address, long ttl) {
        try {
            return new AAAARecord(
                    owner, DClass.IN, ttl, InetAddress.ofLiteral(address).getAddress());
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException("invalid address in the plan: " + address, e);
        }
    }

    /** Returns the SOA record that sets the negative caching time (RFC 2308). */
    private static Record authority(Zone zone) {
        return new SOARecord(
                ZONE,
                DClass.IN,
                zone.negativeTtlSeconds(),
                absolute("ns"),
                absolute("hostmaster"),
                1,
                3600,
                600,
                86_400,
                zone.negativeTtlSeconds());
    }

    private static Name absolute(String relative) {
        try {
            return Name.fromString(relative, ZONE);
        } catch (TextParseException e) {
            throw new IllegalStateException("invalid DNS name: " + relative, e);
        }
    }
}
