package dev.vt.overlay.name;

import dev.vt.overlay.address.Ipv6Prefix;
import dev.vt.overlay.address.Translation;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Answers a query for one address family from the records of the other, where only the other leads to the host. AAAA
 * records point into the NAT64 prefix (DNS64, RFC 6147 section 5.1), and A records are aliases.
 */
final class AddressSynthesis {
    private static final long MAX_ALIAS_TTL_SECONDS = 60;
    private static final int MAX_ALIASES = 4;

    private AddressSynthesis() {}

    /**
     * What a client can use.
     *
     * @param hasIpv4 whether it has an IPv4 address
     * @param ipv4Hosts whether it reaches IPv4 hosts outside the cluster
     * @param ipv6Hosts whether it reaches IPv6 hosts outside the cluster
     */
    record Reach(boolean hasIpv4, boolean ipv4Hosts, boolean ipv6Hosts) {}

    /** Returns the query for the other family, or empty if the answer is to be passed on as it is. */
    static Optional<Message> question(Message query, Message answer, Reach reach) {
        Record asked = query.getQuestion();
        if (answer.getRcode() != Rcode.NOERROR || answer.getHeader().getFlag(Flags.TC)) {
            return Optional.empty();
        }
        boolean none = !has(answer, asked.getType());
        if (asked.getType() == Type.AAAA && reach.ipv4Hosts() && (none || !reach.ipv6Hosts())) {
            return Optional.of(Message.newQuery(Record.newRecord(asked.getName(), Type.A, DClass.IN)));
        }
        if (asked.getType() == Type.A && reach.hasIpv4() && reach.ipv6Hosts() && (none || !reach.ipv4Hosts())) {
            return Optional.of(Message.newQuery(Record.newRecord(asked.getName(), Type.AAAA, DClass.IN)));
        }
        return Optional.empty();
    }

    /**
     * Builds the answer from that for the other family, retaining CNAME records.
     *
     * @param alias returns the IPv4 address that stands for an IPv6 host
     * @return empty if the other family has no address either
     */
    static Optional<Message> answer(Message query, Message other, Function<Ipv6Prefix, Optional<String>> alias) {
        Message out = QueryAnswers.reply(query, Rcode.NOERROR);
        List<Record> records = other.getSection(Section.ANSWER);
        int aliases = 0;
        for (Record record : records) {
            if (record instanceof ARecord a) {
                String translated = Translation.prefix(a.rdataToString()).address();
                out.addRecord(QueryAnswers.aaaa(a.getName(), translated, a.getTTL()), Section.ANSWER);
            } else if (record instanceof AAAARecord aaaa) {
                // Java presents an IPv4-mapped address as IPv4. It is no host that IPv6 could reach.
                InetAddress host = aaaa.getAddress();
                if (host.getAddress().length > Integer.BYTES && aliases++ < MAX_ALIASES) {
                    long ttl = Math.min(aaaa.getTTL(), MAX_ALIAS_TTL_SECONDS);
                    alias.apply(Ipv6Prefix.parse(host.getHostAddress()))
                            .ifPresent(
                                    ipv4 -> out.addRecord(QueryAnswers.a(aaaa.getName(), ipv4, ttl), Section.ANSWER));
                }
            } else {
                out.addRecord(record, Section.ANSWER);
            }
        }
        return Optional.of(out).filter(built -> has(built, query.getQuestion().getType()));
    }

    private static boolean has(Message answer, int type) {
        return answer.getSection(Section.ANSWER).stream().anyMatch(record -> record.getType() == type);
    }
}
