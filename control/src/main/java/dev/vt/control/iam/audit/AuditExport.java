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
 * The audit trail with its proof (A1, OB5): every record as its event, and the hash of the event before it, so that whoever has the
 * line can compute {@code SHA-256(previous_hash ‖ RFC 8785 form of the event without chain_hash)} and compare. Last comes the
 * {@code head}: the hash to which all of it leads, which a server's {@code verify} and the backups know, too. Without it the export
 * is not whole. One thread.
 *
 * <p>All events are read, not only those of the trail: the hash before a record is that of any event.
 */
final class AuditExport {
    private static final String GENESIS = "0".repeat(64);

    private final EventReader events;
    private final @Nullable String orgId;
    private final long after;
    private final long until;

    /**
     * @param orgId of whom; null: everybody's
     * @param after the first event is the one after it
     * @param until the last event, from {@code after} to the log's head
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
                // Ids may jump (B4), so the last one asked for need not be there.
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
            // The log has no end before its head: an empty page would be one that was cut off.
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
