package dev.vt.kernel.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;

/** Builds the lines of one export. Used by one thread. */
public final class ExportSigner {
    private final SigningKey key;
    private final String log;
    private final Instant now;
    private final MessageDigest content = Digests.newSha256();

    private ChainPosition position;

    /**
     * @param log the id of the org, or {@code cluster}
     * @param start the position before the first exported record
     */
    public ExportSigner(SigningKey key, String log, Instant now, ChainPosition start) {
        this.key = key;
        this.log = log;
        this.now = now;
        this.position = start;
    }

    /** @param previousHash the hash of the preceding event of any type */
    public ObjectNode record(ObjectNode event, String previousHash) {
        ObjectNode line = line("record", event.path("event_id").asLong())
                .put("number", position.records() + 1)
                .put("previous_audit_hash", position.hash())
                .put("previous_hash", previousHash)
                .set("event", event);
        position = position.next(event.path("chain_hash").asText());
        content.update(CanonicalJson.bytes(line));
        return line;
    }

    /** Returns the last line, which names the last event of the exported range. */
    public ObjectNode head(long eventId, String chainHash) {
        ObjectNode line = line("head", eventId)
                .put("event_id", eventId)
                .put("chain_hash", chainHash)
                .put("log", log)
                .put("last_number", position.records())
                .put("audit_hash", position.hash())
                .put("content_hash", HexFormat.of().formatHex(content.digest()))
                .put("public_key", key.publicKey());
        return line.put("signature", key.sign(CanonicalJson.bytes(line)));
    }

    /** Sets the members that the HTTP stream would otherwise add, so that they are signed too. */
    private ObjectNode line(String type, long cursor) {
        return Json.object().put("type", type).put("ts", now.toString()).put("cursor", Long.toString(cursor));
    }
}
