package dev.vt.control.network.certificate;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.CanonicalJson;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;

/** Projects {@code certificate.*} events into the core view {@code certificates}. */
final class CertificateProjection implements Projection {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "certificates",
                    "hostname text COLLATE \"C\" NOT NULL",
                    "state text COLLATE \"C\" NOT NULL",
                    "revision bigint NOT NULL",
                    "first_revision bigint NOT NULL")
            .indexedBy("env_id")
            .indexedBy("hostname")
            .indexedBy("revision");

    @Override
    public String name() {
        return "certificates";
    }

    @Override
    public int codeVersion() {
        return 1;
    }

    @Override
    public List<String> ddl() {
        return TABLE.ddl();
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(TABLE.view());
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.startsWith("certificate.");
    }

    @Override
    public void apply(StoredEvent stored, Handle tx) {
        CertificateEvent event = CertificateEvent.CODEC.parse(stored);
        if (event instanceof CertificateEvent.Created(String hostname)) {
            insert(tx, stored, hostname, 0);
        } else if (event instanceof CertificateEvent.WildcardCreated(String hostname)) {
            // Edges start to serve its DNS zone.
            insert(tx, stored, hostname, stored.eventId());
        } else {
            Certificate.find(tx, stored.aggregate().id())
                    .ifPresent(before -> TABLE.update(tx, stored, columns(before, event, stored)));
        }
    }

    private static void insert(Handle tx, StoredEvent stored, String hostname, long revision) {
        TABLE.insert(
                tx,
                stored,
                Map.of(
                        "hostname",
                        hostname,
                        "state",
                        text(CertificateState.NEW),
                        "revision",
                        revision,
                        "first_revision",
                        0L));
    }

    private static Map<String, Object> columns(Certificate before, CertificateEvent event, StoredEvent stored) {
        CertificateState old = before.state();
        CertificateState state = old.evolve(event, stored.occurredAt());
        Map<String, Object> columns = new TreeMap<>(Map.of("state", text(state)));
        if (event instanceof CertificateEvent.Issued
                || !Objects.equals(old.current(), state.current())
                || !Objects.equals(old.challenge(), state.challenge())) {
            columns.put("revision", stored.eventId());
        }
        if (old.current() == null || state.current() == null) {
            columns.put("first_revision", state.current() == null ? 0 : stored.eventId());
        }
        if (event instanceof CertificateEvent.Deleted) {
            columns.put("deleted_at", stored.occurredAt());
        }
        return columns;
    }

    private static String text(CertificateState state) {
        return CanonicalJson.text(RecordJson.write(state));
    }
}
