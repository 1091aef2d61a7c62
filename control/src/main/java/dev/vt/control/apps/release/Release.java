package dev.vt.control.apps.release;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.kernel.Json;
import dev.vt.manifest.Manifest;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A row of the {@code releases} view. */
public record Release(
        AggregateRow row,
        int number,
        ReleaseImages images,
        String manifestSchemaVersion,
        String manifestHash,
        Manifest manifest) {
    public static Release of(ResultSet row) throws SQLException {
        return new Release(
                AggregateRow.of(row),
                row.getInt("number"),
                images(row),
                row.getString("manifest_schema_version"),
                row.getString("manifest_hash"),
                Manifest.ofNormalized(Json.parse(row.getString("manifest"))));
    }

    static ReleaseImages images(ResultSet row) throws SQLException {
        Map<String, PinnedImage> processes = new HashMap<>();
        Json.parse(row.getString("process_images"))
                .properties()
                .forEach(entry -> processes.put(entry.getKey(), Json.convert(entry.getValue(), PinnedImage.class)));
        return new ReleaseImages(
                new PinnedImage(
                        row.getString("image_ref"),
                        row.getString("image_digest"),
                        List.of(Json.convert(
                                Json.parse(row.getString("resolved_digests")), ReleaseImage.PlatformDigest[].class)),
                        Json.parse(row.getString("image_config"))),
                processes);
    }

    public String id() {
        return row.id();
    }

    public static AggregateKey key(String id) {
        return new AggregateKey("release", id);
    }

    /** Returns the form used in lists, without the manifest and the image configuration. */
    static ObjectNode summary(ResultSet row) throws SQLException {
        ObjectNode out = AggregateRow.of(row).json();
        out.put("number", row.getInt("number"))
                .put("image_ref", row.getString("image_ref"))
                .put("image_digest", row.getString("image_digest"));
        out.set("resolved_digests", Json.parse(row.getString("resolved_digests")));
        return out.put("manifest_schema_version", row.getString("manifest_schema_version"))
                .put("manifest_hash", row.getString("manifest_hash"));
    }

    ObjectNode json() {
        ObjectNode out = row.json();
        out.put("number", number).setAll((ObjectNode) Json.toTree(images.app()));
        if (!images.processes().isEmpty()) {
            out.set("process_images", Json.toTree(images.processes()));
        }
        out.put("manifest_schema_version", manifestSchemaVersion).put("manifest_hash", manifestHash);
        out.set("manifest", manifest.normalized());
        return out;
    }
}
