package dev.vt.control.iam.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.StreamSink;
import dev.vt.eventlog.EventFilter;
import dev.vt.eventlog.EventJson;
import dev.vt.eventlog.EventReader;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.Json;
import org.jspecify.annotations.Nullable;

/**
 * Streams the audit log in a verifiable form. Each record carries its event and the hash of the preceding event, so
 * that a reader can compute {@code SHA-256(previous_hash ‖ RFC 8785 form of the event without chain_hash)} and compare.
 * The last message is {@code head}, the final hash of the chain, which can be compared with a server's {@code verify}
 * output and with backups. An export without it is incomplete. Runs on one thread.
 *
 * <p>It reads all events, not only audit events, because the event before a record can be of any type.
 */
final class AuditExport {
    private static final String GENESIS = "0".repeat(64);

    private final EventReader events;
    private final @Nullable String orgId;
    private final long after;
    private final long until;

    /**
     * @param orgId the org to export, or null for all
     * @param after the export starts after this event id
     * @param until the last event id, between {@code after} and the head of the log
     */
    AuditExport(EventReader events, @Nullable String orgId, long after, long until) {
        this.events = events;
        this.orgId = orgId;
        this.after = after;
        this.until = until;
    }

    void run(StreamSink sink) {
        long cursor = Math.max(0, after - 1);
        String previous = GENESIS;
        long reached = cursor;
        boolean whole = false;
        while (!whole) {
            EventReader.Page page = events.read(cursor, EventReader.MAX_LIMIT, EventFilter.ALL);
            for (StoredEvent event : page.events()) {
                // Event ids may have gaps, so the last requested id may not exist.
                whole = event.eventId() > until;
                if (whole || sink.ended()) {
                    break;
                }
                if (event.eventId() > after && isWanted(event)) {
                    sink.send("record", Long.toString(event.eventId()), record(event, previous));
                }
                previous = event.chainHash();
                reached = event.eventId();
            }
            whole |= reached == until;
            // An empty page before the head means that the read was cut short.
            if (sink.ended() || page.events().isEmpty()) {
                break;
            }
            cursor = page.scannedTo();
        }
        if (whole && !sink.ended()) {
            sink.send(
                    "head",
                    Long.toString(reached),
                    Json.object().put("event_id", reached).put("chain_hash", previous));
        }
    }

    private boolean isWanted(StoredEvent event) {
        return event.type().equals(Audit.RECORDED)
                && (orgId == null || orgId.equals(event.owner().orgId()));
    }

    private static ObjectNode record(StoredEvent event, String previous) {
        ObjectNode out = Json.object().put("previous_hash", previous);
        out.set("event", EventJson.write(event));
        return out;
    }
}
