package dev.vt.control.apps.release;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.kernel.CanonicalJson;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/** Projects {@code release.*} events into the core view {@code releases}. JSON is stored in RFC 8785 form. */
final class ReleaseProjection implements Projection {
    private static final AggregateTable TABLE = AggregateTable.of(
                    "releases",
                    "number integer NOT NULL",
                    "image_ref text COLLATE \"C\" NOT NULL",
                    "image_digest text COLLATE \"C\" NOT NULL",
                    "resolved_digests text COLLATE \"C\" NOT NULL",
                    "image_config text COLLATE \"C\" NOT NULL",
                    "process_images text COLLATE \"C\" NOT NULL",
                    "manifest_schema_version text COLLATE \"C\" NOT NULL",
                    "manifest_hash text COLLATE \"C\" NOT NULL",
                    "manifest text COLLATE \"C\" NOT NULL")
            .indexedBy("app_id, number")
            .indexedBy("app_id, image_digest, manifest_hash");

    @Override
    public String name() {
        return "releases";
    }

    @Override
    public int codeVersion() {
        return 2;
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
        return eventType.startsWith("release.");
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        switch (ReleaseEvent.CODEC.parse(event)) {
            case ReleaseEvent.Created created ->
                TABLE.insert(
                        tx,
                        event,
                        Map.of(
                                "number",
                                created.number(),
                                "image_ref",
                                created.imageRef(),
                                "image_digest",
                                created.imageDigest(),
                                "resolved_digests",
                                CanonicalJson.text(event.payload().path("resolved_digests")),
                                "image_config",
                                CanonicalJson.text(event.payload().path("image_config")),
                                "process_images",
                                "{}",
                                "manifest_schema_version",
                                created.manifestSchemaVersion(),
                                "manifest_hash",
                                created.manifestHash(),
                                "manifest",
                                CanonicalJson.text(event.payload().path("manifest"))));
            case ReleaseEvent.ProcessImagesPinned _ ->
                TABLE.update(
                        tx,
                        event,
                        Map.of(
                                "process_images",
                                CanonicalJson.text(event.payload().path("images"))));
        }
    }
}
