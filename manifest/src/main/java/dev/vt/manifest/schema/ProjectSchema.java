package dev.vt.manifest.schema;

import static dev.vt.manifest.schema.ManifestSchema.choice;
import static dev.vt.manifest.schema.ManifestSchema.formed;
import static dev.vt.manifest.schema.ManifestSchema.key;
import static dev.vt.manifest.schema.ManifestSchema.table;
import static dev.vt.manifest.schema.ManifestSchema.text;

import dev.vt.kernel.RegionName;
import dev.vt.manifest.schema.Shape.FlagShape;
import dev.vt.manifest.schema.Shape.IntegerShape;
import dev.vt.manifest.schema.Shape.KnownKey;
import dev.vt.manifest.schema.Shape.ListShape;
import dev.vt.manifest.schema.Shape.MapShape;
import dev.vt.manifest.schema.Shape.TableShape;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Schema v1 of the project file, {@code vt-project.toml}. */
public final class ProjectSchema {
    private static final Pattern LONG_NAME = Pattern.compile("[a-z](?:[a-z0-9-]{0,62}[a-z0-9])?");
    private static final Pattern DATABASE_NAME = Pattern.compile("[a-z](?:[a-z0-9-]{0,38}[a-z0-9])?");
    private static final Shape PATH = text(1, 1024);
    private static final Shape PORT = new IntegerShape(1, 65_535);
    private static final Shape ENV_REFERENCE = formed(
            3,
            162,
            "(?:" + LONG_NAME + "/){1,2}" + ManifestSchema.NAME,
            "APP/ENV, or PROJECT/APP/ENV for an environment outside this file");
    private static final KnownKey DESCRIPTION = key("description", text(0, 1000), "Description.");

    private static final TableShape ROUTE = table(
            routeKey("hostname"),
            routeKey("path_prefix"),
            routeKey("listen_port"),
            routeKey("process"),
            key("port", PORT, "Number of a port that the process declares.").mandatory(),
            routeKey("kind"),
            routeKey("proxy_protocol"),
            routeKey("backend_expects_proxy_protocol"),
            routeKey("ipv4"),
            routeKey("allow_no_sni"),
            routeKey("strip_prefix").or(false),
            routeKey("sticky").or(false),
            routeKey("compress").or(false),
            routeKey("http2").or(false),
            routeKey("max_body").or(0),
            routeKey("allow").or(List.of()),
            key("redirect_to", text(0, 267), "For http routes only: the origin to which every request is redirected.")
                    .or(""));

    private static final TableShape POLICY = table(
            key("from", ENV_REFERENCE, "Environment that may connect.").mandatory(),
            key("port", PORT, "TCP port that it may connect to.").mandatory());

    private static final Shape DESTINATION = formed(
            1,
            64,
            "(?:\\[[0-9a-fA-F:.]+/[0-9]{1,3}]|[0-9.]+/[0-9]{1,2}):[0-9]{1,5}",
            "PREFIX:PORT, such as 192.0.2.0/24:443 or [2001:db8::/32]:443");

    private static final TableShape EGRESS = table(
            key("mode", choice("internet", "list", "none"), "Which outgoing traffic is allowed.")
                    .mandatory(),
            key("allow", new ListShape(DESTINATION, 0, 64), "Destinations of the mode list.")
                    .or(List.of()),
            key("ipv4", new FlagShape(), "Whether IPv4 destinations are allowed.")
                    .or(true));

    private static final TableShape ENV = table(
            key("manifest", PATH, "Path of the manifest. Defaults to that of the app."),
            key(
                    "image",
                    ManifestSchema.IMAGE_REFERENCE,
                    "Image of the app. Defaults to image.ref of the manifest, and then to the deployed image."),
            key("protected", new FlagShape(), "Whether sensitive changes need an admin."),
            key("log_days", new IntegerShape(1, 30), "Days for which logs are retained."),
            key("log_redaction", new FlagShape(), "Whether secret values are removed from logs."),
            key("ipv4", new FlagShape(), "Whether the environment has a dedicated IPv4 address."),
            key(
                    "secrets",
                    new ListShape(
                            formed(1, 128, ManifestSchema.VARIABLE.pattern(), "the name of a secret, without a value"),
                            0,
                            256),
                    "Names of the secrets that must be set."),
            key("secrets_file", PATH, "Path of a .env file whose values are stored as secrets."),
            key(
                            "shared_secrets",
                            new MapShape("secret", ManifestSchema.VARIABLE, ENV_REFERENCE, 0, 256),
                            "For each secret, the environment from which the server copies its value.")
                    .or(Map.of()),
            key(
                    "databases",
                    new MapShape(
                            "secret",
                            ManifestSchema.VARIABLE,
                            formed(1, 40, DATABASE_NAME.pattern(), "the name of a database"),
                            0,
                            16),
                    "For each secret, the managed database that is attached as it."),
            key(
                            "volume_data",
                            new MapShape("volume", ManifestSchema.NAME, PATH, 0, 16),
                            "For each volume of the manifest, the tar archive that fills it before the first deploy.")
                    .or(Map.of()),
            key(
                            "scale",
                            new MapShape("process", ManifestSchema.NAME, new IntegerShape(0, 1000), 0, 16),
                            "Number of instances of each process.")
                    .or(Map.of()),
            key(
                            "local_images",
                            new MapShape("image", ManifestSchema.IMAGE_REF, text(1, 512), 0, 17),
                            "For each image reference, the name of the image in image_layout that replaces it.")
                    .or(Map.of()),
            key("egress", EGRESS, "Rules for outgoing traffic."),
            key("network_policies", new ListShape(POLICY, 0, 256), "Environments that may connect to this one.")
                    .or(List.of()),
            key("routes", new ListShape(ROUTE, 0, 256), "Routes that are not in the manifest.")
                    .or(List.of()));

    private static final TableShape APP = table(
            DESCRIPTION,
            key("manifest", PATH, "Path of the manifest of its environments. Without one, nothing is deployed."),
            key("envs", new MapShape("environment", ManifestSchema.NAME, ENV, 0, 256), "One table per environment.")
                    .or(Map.of()));

    private static final TableShape DATABASE = table(
            key(
                    "image",
                    ManifestSchema.IMAGE_REFERENCE,
                    "Image with which it is created. Defaults to that of the cluster."),
            key("local_image", text(1, 512), "Name of the image in image_layout that replaces image."),
            key("region", formed(1, 32, RegionName.PATTERN, "the name of a region"), "Region in which it is created."),
            key("memory", new Shape.SizeShape(256L << 20), "Memory. A change restarts the server."),
            key("disk", new Shape.SizeShape(1L << 30), "Minimum size of the disk."),
            key("standby", new FlagShape(), "Whether it has a standby with automatic failover."),
            key("allow_create_database", new FlagShape(), "Whether apps may create further databases."),
            key(
                    "data",
                    PATH,
                    "Path of a file of pg_dump, which is imported if the database is empty and not attached."),
            key(
                            "settings",
                            new MapShape("parameter", Pattern.compile("[a-z][a-z0-9_.]{0,62}"), text(0, 200), 0, 100),
                            "PostgreSQL parameters. An empty value restores the default.")
                    .or(Map.of()));

    /** The whole document. */
    public static final TableShape ROOT = table(
            key("schema_version", formed(0, 64, "v1", "\"v1\""), "Version of this schema. Must be v1.")
                    .mandatory(),
            key("image_layout", PATH, "Path of an OCI image layout that holds the local_images."),
            key(
                            "project",
                            table(
                                    key(
                                                    "name",
                                                    formed(1, 64, LONG_NAME.pattern(), "a name of a-z, 0-9 and dashes"),
                                                    "Name of the project.")
                                            .mandatory(),
                                    DESCRIPTION),
                            "The project.")
                    .mandatory(),
            key(
                            "databases",
                            new MapShape("database", DATABASE_NAME, DATABASE, 0, 256),
                            "One table per managed database.")
                    .or(Map.of()),
            key("apps", new MapShape("app", LONG_NAME, APP, 0, 256), "One table per app, in the order of deployment.")
                    .or(Map.of()));

    private ProjectSchema() {}

    private static KnownKey routeKey(String name) {
        ListShape routes =
                (ListShape) ManifestSchema.ROOT.key("routes").orElseThrow().shape();
        return ((TableShape) routes.element()).key(name).orElseThrow();
    }
}
