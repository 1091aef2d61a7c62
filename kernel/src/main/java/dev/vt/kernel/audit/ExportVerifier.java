package dev.vt.kernel.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Digests;
import dev.vt.kernel.audit.ExportVerificationException.Reason;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Verifies an export line by line, in constant memory. Used by one thread. */
public final class ExportVerifier {
    /**
     * What a verified export contains.
     *
     * @param log the id of the org, or {@code cluster}
     * @param records the number of records in the export
     * @param eventId the last event of the exported range
     */
    public record Summary(String log, long records, ChainPosition end, long eventId, String signedAt) {}

    private final @Nullable Summary previous;
    private final MessageDigest content = Digests.newSha256();

    private long records;
    private @Nullable ChainPosition position;
    private @Nullable JsonNode head;

    /** This export's chain at the record with which the previous export ends. */
    private @Nullable ChainPosition junction;

    /** @param previous an earlier export that this one must continue or overlap */
    public ExportVerifier(@Nullable Summary previous) {
        this.previous = previous;
    }

    /**
     * Checks the next line. It accepts the unsigned exports of older servers; {@link #finish} does not.
     *
     * @throws ExportVerificationException if the line does not match its hashes or the lines before it
     */
    public void accept(JsonNode line) {
        String type = line.path("type").asText();
        if (head != null) {
            throw broken("a line follows the final line");
        }
        if (type.isEmpty()) {
            throw broken("not a line of an audit export");
        }
        try {
            if (type.equals("head")) {
                checkHead(line);
                head = line;
                return;
            }
            if (type.equals("record")) {
                checkRecord(line);
            }
            content.update(CanonicalJson.bytes(line));
        } catch (IllegalArgumentException e) {
            throw broken("a hash or a number is malformed");
        }
    }

    /** @throws ExportVerificationException unless the export is complete, is signed with this key and continues the previous one */
    public Summary finish(String trustedKey) {
        if (head == null) {
            throw new ExportVerificationException(Reason.INCOMPLETE, "the final line is missing");
        }
        if (!head.has("signature")) {
            throw new ExportVerificationException(
                    Reason.UNSIGNED, "the export has no signature, so changes cannot be ruled out");
        }
        if (!head.path("public_key").asText().equals(trustedKey)) {
            throw new ExportVerificationException(Reason.WRONG_KEY, "the export is signed with another key");
        }
        Summary summary = new Summary(
                head.path("log").asText(),
                records,
                end(head),
                head.path("event_id").asLong(),
                head.path("ts").asText());
        if (previous != null) {
            checkContinuity(previous, summary);
        }
        return summary;
    }

    private void checkRecord(JsonNode line) {
        if (!(line.path("event") instanceof ObjectNode event)) {
            throw broken("the record has no event");
        }
        String eventHash = event.path("chain_hash").asText();
        MessageDigest digest = Digests.newSha256();
        digest.update(HexFormat.of().parseHex(line.path("previous_hash").asText()));
        if (!HexFormat.of()
                .formatHex(digest.digest(bytesWithout(event, "chain_hash")))
                .equals(eventHash)) {
            throw broken("event " + event.path("event_id").asLong() + " does not match its hash");
        }
        records++;
        if (line.has("number")) {
            ChainPosition before = new ChainPosition(
                    line.path("number").asLong() - 1,
                    line.path("previous_audit_hash").asText());
            checkLink(before);
            position = before.next(eventHash);
        }
    }

    private void checkHead(JsonNode line) {
        if (!line.has("signature")) {
            return;
        }
        if (!SigningKey.verifies(
                line.path("public_key").asText(),
                bytesWithout(line, "signature"),
                line.path("signature").asText())) {
            throw broken("the final line does not match its signature");
        }
        checkLink(end(line));
        if (!HexFormat.of()
                .formatHex(content.digest())
                .equals(line.path("content_hash").asText())) {
            throw broken("an earlier line was changed, added or removed after signing");
        }
    }

    private void checkLink(ChainPosition claimed) {
        if (position != null && claimed.records() != position.records()) {
            throw broken(
                    "record " + (Math.min(position.records(), claimed.records()) + 1) + " is missing or out of order");
        }
        if (position != null && !claimed.equals(position)) {
            throw broken("the chain is broken after record " + position.records());
        }
        if (previous != null && claimed.records() == previous.end().records()) {
            junction = claimed;
        }
    }

    private void checkContinuity(Summary earlier, Summary later) {
        long last = earlier.end().records();
        if (!earlier.log().equals(later.log())) {
            throw new ExportVerificationException(
                    Reason.NOT_CONTINUOUS,
                    "it is the log of " + later.log() + ", but the previous export is that of " + earlier.log());
        }
        boolean shortened = later.eventId() >= earlier.eventId() && later.end().records() < last;
        if (shortened || (junction != null && !junction.equals(earlier.end()))) {
            throw new ExportVerificationException(
                    Reason.REWRITTEN, "the log up to record " + last + " differs from the previous export");
        }
        if (junction == null) {
            throw new ExportVerificationException(
                    Reason.NOT_CONTINUOUS,
                    "it does not continue the previous export, which ends with record " + last + " at event "
                            + earlier.eventId());
        }
    }

    private static ChainPosition end(JsonNode head) {
        return new ChainPosition(
                head.path("last_number").asLong(), head.path("audit_hash").asText());
    }

    private static byte[] bytesWithout(JsonNode object, String member) {
        return CanonicalJson.bytes(object.<ObjectNode>deepCopy().without(member));
    }

    private static ExportVerificationException broken(String message) {
        return new ExportVerificationException(Reason.BROKEN, message);
    }
}
