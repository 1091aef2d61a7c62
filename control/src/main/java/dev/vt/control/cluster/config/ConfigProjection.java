package dev.vt.control.cluster.config;

import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Json;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.jdbi.v3.core.Handle;

/** Projects {@code config.*} events into the core view {@code config_revisions}, which retains every revision. */
final class ConfigProjection implements Projection {
    private static final String DDL = """
            CREATE TABLE config_revisions (
              revision bigint PRIMARY KEY,
              config_id text COLLATE "C" NOT NULL,
              document text COLLATE "C" NOT NULL,
              changed_keys text COLLATE "C" NOT NULL,
              set_keys text COLLATE "C",
              comment text COLLATE "C",
              to_revision bigint,
              author_type text COLLATE "C" NOT NULL,
              author_id text COLLATE "C" NOT NULL,
              resource_version integer NOT NULL,
              created_at timestamptz NOT NULL,
              updated_at timestamptz NOT NULL,
              last_event_id bigint NOT NULL
            )""";

    @Override
    public String name() {
        return "config_revisions";
    }

    @Override
    public int codeVersion() {
        return 2;
    }

    @Override
    public List<String> ddl() {
        return List.of(DDL);
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(new ViewTable("config_revisions", List.of("revision")));
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.startsWith(ConfigEvent.PREFIX);
    }

    @Override
    public void apply(StoredEvent stored, Handle tx) {
        ConfigEvent event = ConfigEvent.CODEC.parse(stored);
        Long toRevision = switch (event) {
            case ConfigEvent.Set set -> null;
            case ConfigEvent.RolledBack back -> Long.valueOf(back.toRevision());
            case ConfigEvent.Reset reset -> Long.valueOf(0);
        };
        List<String> setKeys = event.setKeys();
        OffsetDateTime at = stored.occurredAt().atOffset(ZoneOffset.UTC);
        ViewWrites.of(tx)
                .update("""
                        INSERT INTO config_revisions (revision, config_id, document, changed_keys, set_keys, comment,
                          to_revision, author_type, author_id, resource_version, created_at, updated_at, last_event_id)
                        VALUES (:revision, :config, :document, :changed, :set, :comment, :to, :author_type, :author,
                          :version, :at, :at, :event)
                        ON CONFLICT (revision) DO NOTHING""")
                .bind("revision", event.revision())
                .bind("config", stored.aggregate().id())
                .bind("document", CanonicalJson.text(event.document()))
                .bind("changed", Json.toTree(event.changedKeys()).toString())
                .bind("set", setKeys == null ? null : Json.toTree(setKeys).toString())
                .bind("comment", event.comment())
                .bind("to", toRevision)
                .bind("author_type", stored.actor().type())
                .bind("author", stored.actor().id())
                .bind("version", stored.aggregateSeq())
                .bind("at", at)
                .bind("event", stored.eventId())
                .add();
    }
}
