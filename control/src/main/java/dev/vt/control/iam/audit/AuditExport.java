package dev.vt.control.iam.audit;

import dev.vt.control.framework.http.StreamSink;
import dev.vt.eventlog.EventFilter;
import dev.vt.eventlog.EventJson;
import dev.vt.eventlog.EventReader;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.audit.ChainPosition;
import dev.vt.kernel.audit.ExportSigner;
import dev.vt.kernel.audit.SigningKey;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Streams the audit log in the format of {@link ExportSigner}. The last message is the signed {@code head}; an export
 * without it is incomplete. Runs on one thread.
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

    void run(StreamSink sink, SigningKey key, Instant now) {
        ExportSigner signer = new ExportSigner(key, orgId == null ? "cluster" : orgId, now, start(sink));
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
                    sink.send(
                            "record", Long.toString(event.eventId()), signer.record(EventJson.write(event), previous));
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
            sink.send("head", Long.toString(reached), signer.head(reached, previous));
        }
    }

    private boolean isWanted(StoredEvent event) {
        return event.type().equals(Audit.RECORDED)
                && (orgId == null || orgId.equals(event.owner().orgId()));
    }

    /** Follows the chain through the records before the range. */
    private ChainPosition start(StreamSink sink) {
        EventFilter records = new EventFilter(orgId, null, null, null, null, Audit.RECORDED);
        ChainPosition position = ChainPosition.START;
        long cursor = 0;
        while (cursor < after && !sink.ended()) {
            EventReader.Page page = events.read(cursor, EventReader.MAX_LIMIT, records);
            for (StoredEvent event : page.events()) {
                if (event.eventId() <= after) {
                    position = position.next(event.chainHash());
                }
            }
            cursor = page.scannedTo();
        }
        return position;
    }
}
