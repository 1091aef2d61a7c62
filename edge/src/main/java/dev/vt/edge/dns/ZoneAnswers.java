package dev.vt.edge.dns;

import dev.vt.api.edge.EdgeCertificates.Zone;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.Type;

/** Builds the authoritative response to a DNS query. A response has at most two short records, so it never needs TCP. Pure. */
final class ZoneAnswers {
    static final int MAX_MESSAGE = 1232;

    /** A cached answer would lack the next challenge. */
    private static final long TTL = 0;

    private ZoneAnswers() {}

    /** Returns empty for a malformed message and for a response, which get no reply. */
    static Optional<byte[]> answer(List<Zone> zones, byte[] bytes) {
        Message query;
        try {
            query = new Message(bytes);
        } catch (IOException | RuntimeException malformed) {
            return Optional.empty();
        }
        if (query.getHeader().getFlag(Flags.QR) || query.getHeader().getCount(Section.QUESTION) != 1) {
            return Optional.empty();
        }
        return Optional.ofNullable(query.getQuestion())
                .map(question -> respond(zones, query, question).toWire());
    }

    private static Message respond(List<Zone> zones, Message query, Record question) {
        Message out = new Message(query.getHeader().getID());
        out.getHeader().setFlag(Flags.QR);
        out.getHeader().setOpcode(query.getHeader().getOpcode());
        if (query.getHeader().getFlag(Flags.RD)) {
            out.getHeader().setFlag(Flags.RD);
        }
        out.addRecord(question, Section.QUESTION);
        if (query.getOPT() != null) {
            out.addRecord(new OPTRecord(MAX_MESSAGE, 0, 0), Section.ADDITIONAL);
        }
        Optional<Zone> zone = zones.stream()
                .filter(each -> question.getName().subdomain(absolute(each.name())))
                .findFirst();
        if (query.getHeader().getOpcode() != Opcode.QUERY) {
            out.getHeader().setRcode(Rcode.NOTIMP);
        } else if (zone.isEmpty() || question.getDClass() != DClass.IN) {
            out.getHeader().setRcode(Rcode.REFUSED);
        } else {
            addRecords(out, zone.get(), question);
        }
        return out;
    }

    private static void addRecords(Message out, Zone zone, Record question) {
        out.getHeader().setFlag(Flags.AA);
        Name apex = absolute(zone.name());
        Name server = absolute(zone.nameServer());
        Record soa = new SOARecord(apex, DClass.IN, TTL, server, server, 1, 3600, 600, 86_400, TTL);
        if (!question.getName().equals(apex)) {
            out.getHeader().setRcode(Rcode.NXDOMAIN);
            out.addRecord(soa, Section.AUTHORITY);
            return;
        }
        switch (question.getType()) {
            case Type.TXT ->
                zone.texts().forEach(text -> out.addRecord(new TXTRecord(apex, DClass.IN, TTL, text), Section.ANSWER));
            case Type.NS -> out.addRecord(new NSRecord(apex, DClass.IN, TTL, server), Section.ANSWER);
            case Type.SOA -> out.addRecord(soa, Section.ANSWER);
            default -> out.addRecord(soa, Section.AUTHORITY);
        }
    }

    private static Name absolute(String name) {
        return Name.fromConstantString(name + ".");
    }
}
