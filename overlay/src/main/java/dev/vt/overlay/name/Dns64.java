package dev.vt.overlay.name;

import dev.vt.overlay.address.Translation;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Synthesizes AAAA records for names that have only A records (DNS64, RFC 6147 section 5.1), for instances that use
 * NAT64.
 */
final class Dns64 {
    private Dns64() {}

    /** Returns the A query to send upstream, or empty if the answer needs no synthesis. */
    static Optional<Message> question(Message query, Message answer) {
        Record asked = query.getQuestion();
        boolean hasNone = answer.getSection(Section.ANSWER).stream().noneMatch(record -> record.getType() == Type.AAAA);
        return asked.getType() == Type.AAAA && answer.getRcode() == Rcode.NOERROR && hasNone
                ? Optional.of(Message.newQuery(Record.newRecord(asked.getName(), Type.A, DClass.IN)))
                : Optional.empty();
    }

    /** Builds the answer to the AAAA query from an A answer, retaining aliases. */
    static Message answer(Message query, Message ipv4) {
        Message out = QueryAnswers.reply(query, ipv4.getRcode());
        List<Record> records = ipv4.getSection(Section.ANSWER);
        for (Record record : records) {
            if (record instanceof ARecord address) {
                String translated = Translation.prefix(address.getAddress().getHostAddress())
                        .address();
                out.addRecord(
                        new AAAARecord(
                                record.getName(),
                                DClass.IN,
                                record.getTTL(),
                                InetAddress.ofLiteral(translated).getAddress()),
                        Section.ANSWER);
            } else {
                out.addRecord(record, Section.ANSWER);
            }
        }
        return out;
    }
}
