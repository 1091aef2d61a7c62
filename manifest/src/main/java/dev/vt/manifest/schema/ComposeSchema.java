package dev.vt.manifest.schema;

import static dev.vt.manifest.schema.ManifestSchema.key;
import static dev.vt.manifest.schema.ManifestSchema.table;
import static dev.vt.manifest.schema.ManifestSchema.text;

import dev.vt.manifest.schema.Shape.IntegerShape;
import dev.vt.manifest.schema.Shape.ListShape;
import dev.vt.manifest.schema.Shape.MapShape;
import dev.vt.manifest.schema.Shape.TableShape;
import java.util.regex.Pattern;

/** The keys of {@code [compose]}, which the CLI resolves before it sends a manifest. */
public final class ComposeSchema {
    private static final Shape TEXT = text(1, 4096);
    private static final Shape TEXTS = new ListShape(TEXT, 0, 4096);

    public static final TableShape TABLE = table(
            key("file", TEXT, "Compose file, relative to the manifest.").mandatory(),
            key("hostname", TEXT, "Hostname of the main HTTP route."),
            key("service", TEXT, "Converts only this service and those with its image."),
            key("port", new IntegerShape(1, 65_535), "Port that gets the main HTTP route."),
            key("database_host", TEXT, "Managed database that replaces the PostgreSQL service."),
            key("publish", TEXTS, "Private ports that get a route, as SERVICE:PORT."),
            key("accept", TEXTS, "Differences from Docker that do not stop a deploy."),
            key("secrets_for", TEXTS, "Environments in which a deploy stores the secrets of the files."),
            key(
                    "storage",
                    new MapShape("mount source", Pattern.compile(".+"), TEXT, 0, 4096),
                    "Volume and subpath of each mount."));

    private ComposeSchema() {}
}
