package dev.vt.manifest.schema;

import dev.vt.kernel.RegionName;
import dev.vt.manifest.schema.Shape.ChoiceShape;
import dev.vt.manifest.schema.Shape.FlagShape;
import dev.vt.manifest.schema.Shape.IntegerShape;
import dev.vt.manifest.schema.Shape.KnownKey;
import dev.vt.manifest.schema.Shape.ListShape;
import dev.vt.manifest.schema.Shape.MapShape;
import dev.vt.manifest.schema.Shape.MillisShape;
import dev.vt.manifest.schema.Shape.PortShape;
import dev.vt.manifest.schema.Shape.SizeShape;
import dev.vt.manifest.schema.Shape.TableShape;
import dev.vt.manifest.schema.Shape.TextShape;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Schema v1 of {@code vt.toml}, in the order that {@code fmt} writes. Defaults never change and new keys have none, so
 * that existing manifests keep their hashes.
 */
public final class ManifestSchema {
    public static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,31}");
    public static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_.-]{0,127}");

    public static final Pattern ALIAS =
            Pattern.compile("[a-z0-9_][a-z0-9_-]{0,62}(?:\\.[a-z0-9_][a-z0-9_-]{0,62}){0,7}");

    /** An OCI reference; a digest must be SHA-256. */
    public static final Pattern IMAGE_REF = Pattern.compile(
            "(?:(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?(?:\\.[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?)*"
                    + "|\\[[0-9a-fA-F:]+\\])(?::[0-9]{1,5})?/)?"
                    + "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*"
                    + "(?::[A-Za-z0-9_][A-Za-z0-9._-]{0,127})?(?:@sha256:[0-9a-f]{64})?");

    private static final long MIB = 1L << 20;
    private static final long GIB = 1L << 30;
    private static final String LABEL_KEY = "[a-z0-9](?:[a-z0-9._/-]{0,61}[a-z0-9])?";

    private static final Shape ARGV = new ListShape(text(1, 65_536), 1, 256);
    private static final Shape ARGUMENTS = new ListShape(text(0, 65_536), 0, 256);
    private static final Shape TASK_SECONDS = new IntegerShape(1, 86_400);
    private static final Shape VARS = new MapShape("variable", VARIABLE, text(0, 65_536), 0, 1024);
    private static final Shape SECONDS_600 = new IntegerShape(1, 600);
    private static final Shape WORKDIR = formed(1, 1024, "/.*", "an absolute path");
    private static final Shape USER =
            formed(1, 128, "[A-Za-z0-9_][A-Za-z0-9_.-]*(?::[A-Za-z0-9_][A-Za-z0-9_.-]*)?", "a user, or user:group");
    private static final Shape LABEL_TERM = formed(
            1,
            192,
            "!" + LABEL_KEY + "|" + LABEL_KEY + "(?:!?=[A-Za-z0-9](?:[A-Za-z0-9._-]{0,61}[A-Za-z0-9])?)?",
            "key=value, key!=value, key or !key");
    static final Shape IMAGE_REFERENCE =
            new TextShape(1, 512, IMAGE_REF, "E_IMAGE_REF", "an OCI reference with a tag or a sha256 digest");
    private static final Shape SECRET_SELECTION =
            formed(1, 257, VARIABLE.pattern() + "(?:=" + VARIABLE.pattern() + ")?", "NAME or NAME=SECRET");
    private static final Shape PROCESS_NAME = formed(1, 32, NAME.pattern(), "the name of a process");

    private static final KnownKey APP = key(
            "app",
            table(
                    key(
                            "name",
                            text(1, 64),
                            "Name used to look up the app. The app is identified by its id, not by this name."),
                    key("project", text(1, 64), "Name of the project that contains the app."),
                    key(
                            "description",
                            text(0, 256),
                            "A note for readers of the manifest. It does not change the description of the app in vt.")),
            "The app that this manifest belongs to.");

    private static final Shape BUILD = table(
            key(
                    "context",
                    text(1, 1024),
                    "Directory to build, relative to the manifest. Defaults to that of the manifest."),
            key(
                    "dockerfile",
                    text(1, 1024),
                    "File to build, relative to the context. Defaults to Dockerfile or Containerfile."),
            key("target", text(1, 128), "Stage of the Dockerfile to build."),
            key("args", VARS, "Build arguments. Must not contain secrets."));

    private static final KnownKey ALIASES = key(
            "aliases",
            new ListShape(formed(1, 127, ALIAS.pattern(), "a host name in lower case"), 1, 32),
            "Other names by which the processes of the environment reach this one.");

    private static final KnownKey COPY = key(
            "copy",
            new ListShape(
                    table(
                            key(
                                    "source",
                                    text(1, 1024),
                                    "File or directory, relative to the manifest. Absent if the image already has it."),
                            key("path", text(1, 1024), "Absolute path in the guest.")
                                    .mandatory()),
                    1,
                    64),
            "Project files that vt deploy adds to the image. In a volume, they replace only files that the process has not changed.");

    private static final KnownKey IMAGE = key(
                    "image",
                    table(
                            key(
                                    "ref",
                                    IMAGE_REFERENCE,
                                    "OCI image reference. May be given on the command line instead."),
                            key(
                                            "pull_policy",
                                            choice("if_not_present", "always"),
                                            "When a node contacts the registry: only if the image is not cached, or before every boot."
                                                    + " The release's digest is pulled in both cases.")
                                    .or("if_not_present"),
                            key(
                                    "build",
                                    BUILD,
                                    "How vt deploy builds the image on your machine if no image is named.")),
                    "The image to run.")
            .or(Map.of());

    private static final KnownKey VARS_KEY = key("vars", VARS, "Environment variables. Must not contain secrets.")
            .or(Map.of());
    private static final KnownKey WORKDIR_KEY =
            key("workdir", WORKDIR, "Working directory. Defaults to that of the image.");
    private static final KnownKey USER_KEY =
            key("user", USER, "User that runs the command. Defaults to that of the image.");
    private static final KnownKey PRESTART_KEY =
            key("prestart", ARGV, "Command to run in the guest before the process starts.");

    private static final KnownKey ENV = key(
                    "env",
                    table(
                            VARS_KEY,
                            WORKDIR_KEY,
                            USER_KEY,
                            PRESTART_KEY,
                            key("prestart_timeout_seconds", SECONDS_600, "Time limit of the prestart command.")
                                    .or(30)),
                    "Settings shared by all processes.")
            .or(Map.of());

    private static final KnownKey RESOURCES = key(
                    "resources",
                    table(
                            key("memory", new SizeShape(64 * MIB), "Hard memory limit.")
                                    .mandatory(),
                            key(
                                            "cpu",
                                            new MillisShape(new BigDecimal("0.05"), new BigDecimal(64)),
                                            "Soft CPU share, in cores.")
                                    .or(1000),
                            key("disk", new SizeShape(GIB), "Size of the scratch disk.")
                                    .or(4 * GIB)),
                    "Resources of each instance.")
            .mandatory();

    private static final KnownKey SCALING = key(
                    "scaling",
                    table(
                            key(
                                            "min",
                                            new IntegerShape(0, 100),
                                            "Minimum number of replicas, and the number that runs until vt scale changes it.")
                                    .or(1),
                            key(
                                    "max",
                                    new IntegerShape(0, 1000),
                                    "Maximum number of replicas. Required with a target; otherwise defaults to 100, or 1 with a private volume."),
                            key(
                                    "target_requests",
                                    new IntegerShape(1, 100_000),
                                    "Autoscale to this many requests or TCP connections in flight per instance."),
                            key(
                                    "target_cpu_percent",
                                    new IntegerShape(10, 90),
                                    "Autoscale to this CPU use per instance, in percent of resources.cpu."),
                            key(
                                    "down_after_seconds",
                                    new IntegerShape(30, 3600),
                                    "How long the load must stay low before autoscaling removes instances. Defaults to 300."),
                            unsupported(
                                    "autoscale",
                                    "set scaling.max, and scaling.target_requests or scaling.target_cpu_percent")),
                    "Bounds on the number of replicas, and the targets of autoscaling.")
            .or(Map.of());

    private static final KnownKey RESTART = key(
                    "restart",
                    table(
                            key(
                                            "policy",
                                            choice("always", "on-failure", "never"),
                                            "When to restart the command after it exits.")
                                    .or("always"),
                            key(
                                    "max_retries",
                                    new IntegerShape(0, 100),
                                    "Maximum number of restarts. Applies only to on-failure. Defaults to 3."),
                            key(
                                            "backoff_seconds",
                                            new IntegerShape(0, 300),
                                            "Initial delay before a restart. Doubles each time, up to 300 seconds.")
                                    .or(2)),
                    "Restart behaviour when the command exits.")
            .or(Map.of());

    private static final KnownKey PORTS = key(
                    "ports",
                    new ListShape(
                            table(
                                    key(
                                            "name",
                                            formed(1, 32, NAME.pattern(), "a name"),
                                            "Name of the port. Defaults to p<internal>, or p<internal>-udp."),
                                    key("internal", new IntegerShape(1, 65_535), "Port number in the guest.")
                                            .mandatory(),
                                    key("protocol", choice("tcp", "udp"), "Transport protocol.")
                                            .or("tcp")),
                            0,
                            64),
                    "Ports the process listens on.")
            .or(List.of());

    private static final KnownKey HEALTH = key(
            "health",
            table(
                    key(
                            "port",
                            new PortShape(),
                            "Name or number of a declared port. Required, except for a command check, which then runs only while the port accepts connections."),
                    key("type", choice("tcp", "http", "command"), "Kind of the check.")
                            .or("tcp"),
                    key(
                            "command",
                            new ListShape(text(1, 65_536), 1, 64),
                            "Command of a command check, run in the instance; it passes with exit code 0."),
                    key("path", formed(1, 1024, "/.*", "a path that starts with /"), "Request path of an http check."),
                    key(
                            "headers",
                            new MapShape(
                                    "header",
                                    Pattern.compile("[A-Za-z][A-Za-z0-9-]{0,63}"),
                                    formed(1, 1024, "[ -~]*", "printable ASCII text"),
                                    0,
                                    16),
                            "Request headers of an http check. Host defaults to the hostname of the process's route."),
                    key("interval_seconds", new IntegerShape(1, 86_400), "Time between checks.")
                            .or(10),
                    key(
                                    "timeout_seconds",
                                    new IntegerShape(1, 86_400),
                                    "Time limit of one check. Must not exceed the interval, except for a command check.")
                            .or(2),
                    key(
                                    "grace_period_seconds",
                                    new IntegerShape(0, 86_400),
                                    "Time after start-up during which failed checks are ignored.")
                            .or(10),
                    key(
                                    "success_threshold",
                                    new IntegerShape(1, 100),
                                    "Number of successful checks after which the instance is ready.")
                            .or(1),
                    key(
                                    "failure_threshold",
                                    new IntegerShape(1, 10_000),
                                    "Number of failed checks after which the instance is not ready.")
                            .or(3)),
            "Readiness check. Without one, an instance is ready when it has run for 2 s and its ports accept connections.");

    private static final KnownKey MOUNTS = key(
                    "mounts",
                    new ListShape(
                            table(
                                    key(
                                                    "volume",
                                                    formed(1, 32, NAME.pattern(), "a name"),
                                                    "Name of a volume declared in this manifest.")
                                            .mandatory(),
                                    key("path", text(1, 1024), "Absolute path in the guest.")
                                            .mandatory(),
                                    key("read_only", new FlagShape(), "Mount the volume read-only.")
                                            .or(false),
                                    key(
                                            "subpath",
                                            text(1, 512),
                                            "Mount only this relative path of the volume. It is created if missing."),
                                    key("file", new FlagShape(), "The subpath is a file, not a directory."),
                                    unsupported("host", "declare a volume under [[volumes]] and mount that"),
                                    unsupported("host_path", "declare a volume under [[volumes]] and mount that"),
                                    unsupported("source", "declare a volume under [[volumes]] and mount that")),
                            0,
                            64),
                    "Volumes to mount. A process with a private volume has at most one replica.")
            .or(List.of());

    private static final KnownKey FILES = key(
            "files",
            new ListShape(
                    table(
                            key("path", text(1, 1024), "Absolute path in the guest. It replaces a file of the image.")
                                    .mandatory(),
                            key("content", text(0, 65_536), "Text of the file. Must not contain secrets.")
                                    .mandatory(),
                            key("executable", new FlagShape(), "Give the file mode 0755 instead of 0644.")
                                    .or(false)),
                    0,
                    32),
            "Files that are written at each start, before the command. They belong to the user of the process.");

    private static final KnownKey SECRETS = key(
                    "secrets",
                    table(
                            key(
                                            "required",
                                            new FlagShape(),
                                            "Do not start the process unless the environment has secrets.")
                                    .or(false),
                            key("env", new FlagShape(), "Also pass each secret as an environment variable."),
                            key("files", new FlagShape(), "Also write each secret to /run/secrets/NAME."),
                            key(
                                    "only",
                                    new ListShape(SECRET_SELECTION, 0, 256),
                                    "Deliver only these secrets. NAME=SECRET delivers SECRET under another name. Defaults to all."),
                            unsupported(
                                    "path",
                                    "the secrets file is always /run/secrets/platform.env; create a symbolic link to it if another path is needed")),
                    "How the process receives secrets.")
            .or(Map.of());

    private static final KnownKey STOP = key(
                    "stop",
                    table(
                            key(
                                            "signal",
                                            choice("TERM", "INT", "QUIT", "HUP"),
                                            "Signal that stops the command. If not set, the image's STOPSIGNAL is used when it has one.")
                                    .or("TERM"),
                            key(
                                            "grace_seconds",
                                            new IntegerShape(0, 300),
                                            "Time to wait after the signal before the command is killed.")
                                    .or(10)),
                    "How the command is stopped.")
            .or(Map.of());

    private static final KnownKey PLACEMENT = key(
                    "placement",
                    table(
                            key("require", new ListShape(LABEL_TERM, 0, 32), "Labels a node must have.")
                                    .or(List.of()),
                            key(
                                            "prefer",
                                            new ListShape(
                                                    table(
                                                            key("term", LABEL_TERM, "Label term.")
                                                                    .mandatory(),
                                                            key(
                                                                            "weight",
                                                                            new IntegerShape(1, 100),
                                                                            "Weight of this preference.")
                                                                    .or(10)),
                                                    0,
                                                    32),
                                            "Labels of preferred nodes.")
                                    .or(List.of()),
                            key(
                                            "apart",
                                            new ListShape(PROCESS_NAME, 0, 16),
                                            "Prefer nodes that do not run these processes.")
                                    .or(List.of()),
                            key(
                                            "together",
                                            new ListShape(PROCESS_NAME, 0, 16),
                                            "Prefer nodes that run these processes.")
                                    .or(List.of()),
                            key(
                                            "spread_by",
                                            formed(1, 63, LABEL_KEY, "a label key"),
                                            "Node label across whose values the replicas are spread.")
                                    .or("zone"),
                            key(
                                    "policy",
                                    formed(1, 64, "[a-z][a-z0-9-]{0,63}", "the name of a placement policy"),
                                    "Placement policy of the cluster that also applies.")),
                    "Constraints and preferences for choosing nodes.")
            .or(Map.of());

    private static final TableShape ROLLOUT = table(
            key(
                            "max_surge",
                            new IntegerShape(0, 10),
                            "Maximum number of instances above the desired count during a rollout.")
                    .or(1),
            key(
                            "max_unavailable",
                            new IntegerShape(0, 10),
                            "Maximum number of instances below the desired count during a rollout.")
                    .or(0),
            key(
                            "startup_timeout_seconds",
                            new IntegerShape(5, 86_400),
                            "Time limit for a new instance to become ready.")
                    .or(120),
            key(
                            "progress_timeout_seconds",
                            new IntegerShape(30, 86_400),
                            "The deploy fails if it makes no progress for this long.")
                    .or(600),
            key(
                            "min_ready_seconds",
                            new IntegerShape(0, 600),
                            "Time that a new instance must stay ready before it counts as available.")
                    .or(0),
            key("auto_rollback", new FlagShape(), "Roll back automatically when a deploy fails.")
                    .or(false));
    private static final KnownKey DEPLOY = key(
                    "deploy",
                    extended(
                            ROLLOUT,
                            key(
                                    "release_command",
                                    new ListShape(text(1, 65_536), 0, 256),
                                    "Command that runs once in the new release and must succeed before the rollout starts. Replaces the image's CMD."),
                            key(
                                    "release_process",
                                    PROCESS_NAME,
                                    "Process whose settings release_command uses. Defaults to web, or else the first process by name."),
                            key(
                                    "release_timeout_seconds",
                                    TASK_SECONDS,
                                    "Time limit of release_command. Defaults to 600.")),
                    "Rollout settings and the release command.")
            .or(Map.of());
    private static final KnownKey PROCESS_DEPLOY = key(
                    "deploy", ROLLOUT, "Rollout settings of this process. They override those in [deploy].")
            .partial();

    private static final KnownKey SCHEDULE =
            key("schedule", text(1, 256), "Cron expression; the process then runs as a task at these times.");
    private static final KnownKey SCHEDULE_TIMEZONE =
            key("schedule_timezone", text(1, 64), "Time zone of the schedule, such as Europe/Berlin. Defaults to UTC.");
    private static final KnownKey SCHEDULE_TIMEOUT =
            key("schedule_timeout_seconds", TASK_SECONDS, "Time limit of one scheduled run. Defaults to 3600.");

    private static final KnownKey SLEEP_AFTER = key(
            "sleep_after",
            new IntegerShape(0, 604_800),
            "Idle time after which an instance sleeps until the next connection, such as \"5m\". Defaults to 0, which means never.");

    private static final KnownKey REGIONS = key(
            "regions",
            new MapShape("region", Pattern.compile(RegionName.PATTERN), new IntegerShape(0, 100), 0, 16),
            "Number of replicas in each region, such as { fra = 2, iad = 1 }. vt scale and autoscaling keep these proportions. Defaults to one region, the cluster's default.");
    private static final KnownKey FALLBACK = key(
            "fallback",
            new ListShape(formed(1, 32, RegionName.PATTERN, "the name of a region"), 0, 16),
            "Regions that run the replicas of a region while it is unreachable or has no active node, in order of preference.");

    private static final KnownKey PROCESSES = key(
                    "processes",
                    new MapShape(
                            "process",
                            NAME,
                            table(
                                    key(
                                            "image",
                                            IMAGE_REFERENCE,
                                            "Image of this process. Defaults to that of the app."),
                                    key(
                                                    "depends_on",
                                                    new ListShape(PROCESS_NAME, 0, 64),
                                                    "Processes that must be ready before a new version of this one starts. One whose restart policy is never must have exited with code 0.")
                                            .outsideGroupHash(),
                                    key(
                                            "command",
                                            ARGV,
                                            "Command and its arguments. Defaults to the image's ENTRYPOINT and CMD."),
                                    key(
                                            "args",
                                            ARGUMENTS,
                                            "Replaces the image's CMD and keeps its ENTRYPOINT; follows command if that is set."),
                                    SCHEDULE.outsideGroupHash(),
                                    SCHEDULE_TIMEZONE.outsideGroupHash(),
                                    SCHEDULE_TIMEOUT.outsideGroupHash(),
                                    WORKDIR_KEY,
                                    USER_KEY,
                                    VARS_KEY,
                                    PRESTART_KEY,
                                    key(
                                                    "prestart_timeout_seconds",
                                                    SECONDS_600,
                                                    "Time limit of the prestart command. Defaults to the value in [env].")
                                            .outsideGroupHash(),
                                    RESOURCES,
                                    SCALING.outsideGroupHash(),
                                    REGIONS.outsideGroupHash(),
                                    FALLBACK.outsideGroupHash(),
                                    SLEEP_AFTER,
                                    RESTART,
                                    PORTS,
                                    HEALTH,
                                    MOUNTS.outsideGroupHash(),
                                    FILES,
                                    SECRETS.outsideGroupHash(),
                                    key(
                                            "substitute_secrets",
                                            new FlagShape(),
                                            "Replace ${secret:NAME} in the commands, variables and files of the process when it starts."),
                                    STOP,
                                    PLACEMENT.outsideGroupHash(),
                                    PROCESS_DEPLOY.outsideGroupHash(),
                                    ALIASES,
                                    COPY,
                                    key(
                                            "build",
                                            BUILD,
                                            "How vt deploy builds the image of this process on your machine.")),
                            1,
                            64),
                    "One table per process type.")
            .mandatory("E_NO_PROCESS");

    private static final KnownKey VOLUME_SIZE = key(
                    "size", new SizeShape(GIB), "Size of the volume. It can only be increased.")
            .mandatory();
    private static final KnownKey BACKUP_ENABLED = key(
                    "backup_enabled", new FlagShape(), "Whether the volume is backed up.")
            .or(true);

    private static final KnownKey VOLUMES = key(
                    "volumes",
                    new ListShape(
                            table(
                                    key(
                                                    "name",
                                                    formed(1, 32, NAME.pattern(), "a name"),
                                                    "Name of the volume, unique in this manifest.")
                                            .mandatory(),
                                    VOLUME_SIZE,
                                    key(
                                                    "filesystem",
                                                    new ChoiceShape(
                                                            List.of("ext4"),
                                                            Map.of(
                                                                    "xfs", "use ext4",
                                                                    "btrfs", "use ext4",
                                                                    "zfs", "use ext4",
                                                                    "ext3", "use ext4",
                                                                    "f2fs", "use ext4")),
                                                    "File system.")
                                            .or("ext4"),
                                    key(
                                            "shared",
                                            new FlagShape(),
                                            "Let several processes, replicas and tasks of the environment mount the volume."),
                                    BACKUP_ENABLED),
                            0,
                            128),
                    "Volumes created with the environment's first deploy.")
            .or(List.of());

    private static final KnownKey ROUTES = key(
            "routes",
            new ListShape(
                    table(
                            key(
                                    "hostname",
                                    text(1, 1024),
                                    "DNS name; an http route may have a wildcard such as *.example.com. Required unless kind is tcp_raw or udp."),
                            key(
                                    "path_prefix",
                                    formed(1, 256, "(?:/[A-Za-z0-9._~@:+-]+)*/?", "a path such as /api"),
                                    "For http routes only: matches this path and the paths below it."),
                            key("listen_port", new IntegerShape(1, 65_535), "Port that the edge listens on.")
                                    .or(443),
                            key("process", PROCESS_NAME, "Process that receives the traffic.")
                                    .mandatory(),
                            key("port", new PortShape(), "Name or number of a port the process declares.")
                                    .mandatory(),
                            key(
                                            "kind",
                                            new ChoiceShape(
                                                    List.of("tls_passthrough", "tcp_raw", "http", "udp"),
                                                    Map.of("http_terminate", "use kind = \"http\"")),
                                            "How connections are matched.")
                                    .or("tls_passthrough"),
                            key("proxy_protocol", choice("off", "v2"), "PROXY protocol header to send to the process.")
                                    .or("off"),
                            key(
                                            "backend_expects_proxy_protocol",
                                            new FlagShape(),
                                            "Confirms that the process expects the PROXY header. Required with proxy_protocol v2.")
                                    .or(false),
                            key(
                                            "ipv4",
                                            choice("off", "also", "required"),
                                            "Whether the route is served on the environment's dedicated IPv4 address.")
                                    .or("off"),
                            key("allow_no_sni", new FlagShape(), "Accept TLS clients that send no server name (SNI).")
                                    .or(false),
                            key(
                                    "strip_prefix",
                                    new FlagShape(),
                                    "For http routes only: removes path_prefix from the path that the process receives."),
                            key(
                                    "sticky",
                                    new FlagShape(),
                                    "For http routes only: sends each visitor to the same instance."),
                            key(
                                    "compress",
                                    new FlagShape(),
                                    "For http routes only: compresses text responses with gzip."),
                            key(
                                    "http2",
                                    new FlagShape(),
                                    "For http routes only: the process speaks HTTP/2 without TLS, as gRPC servers do."),
                            key(
                                    "max_body",
                                    new SizeShape(MIB),
                                    "For http routes only: the largest request body. Default: no limit."),
                            key(
                                    "allow",
                                    new ListShape(text(1, 49), 1, 256),
                                    "For http routes only: the addresses and CIDR blocks of the visitors that are served. Default: all."),
                            key(
                                    "redirect_from",
                                    new ListShape(text(1, 1024), 1, 8),
                                    "For http routes only: other hostnames that redirect to this one.")),
                    0,
                    64),
            "Routes of the app. If present, a deploy changes the routes to match this list; if absent, it does not change them.");

    private static final KnownKey ENVIRONMENTS = key(
                    "environments",
                    new MapShape(
                            "environment",
                            NAME,
                            new TableShape(
                                    List.of(
                                            key(
                                                    "env",
                                                    new TableShape(
                                                            List.of(VARS_KEY.partial()), namesExcept(ENV, "vars")),
                                                    "Overrides of the variables shared by all processes."),
                                            key(
                                                    "processes",
                                                    new MapShape("process", NAME, processOverrides(), 0, 64),
                                                    "Overrides of processes, by name."),
                                            DEPLOY.partial(),
                                            key(
                                                    "volumes",
                                                    new MapShape(
                                                            "volume",
                                                            NAME,
                                                            new TableShape(
                                                                    List.of(
                                                                            VOLUME_SIZE.partial(),
                                                                            BACKUP_ENABLED.partial()),
                                                                    List.of("name", "filesystem", "shared")),
                                                            0,
                                                            128),
                                                    "Overrides of volumes, by name."),
                                            ROUTES),
                                    List.of("schema_version", "app", "image", "environments")),
                            0,
                            32),
                    "Overrides for each environment, by name.")
            .or(Map.of());

    /** The whole document. */
    public static final TableShape ROOT = table(
            key(
                            "schema_version",
                            new TextShape(0, 64, Pattern.compile("v1"), "E_SCHEMA_VERSION", "\"v1\""),
                            "Version of the manifest schema. Must be v1.")
                    .mandatory("E_SCHEMA_VERSION"),
            APP,
            IMAGE,
            ENV,
            PROCESSES,
            DEPLOY,
            VOLUMES,
            ROUTES,
            ENVIRONMENTS,
            unsupported(
                    "compose",
                    "only the CLI reads a Compose file; use vt deploy, or the output of vt manifest convert"),
            unsupported("build", "build the image separately and set image.ref"));

    /** The keys of one process. */
    public static final TableShape PROCESS = (TableShape) ((MapShape) PROCESSES.shape()).value();

    private ManifestSchema() {}

    private static TableShape processOverrides() {
        List<KnownKey> allowed = List.of(
                VARS_KEY,
                SCHEDULE,
                SCHEDULE_TIMEZONE,
                SCHEDULE_TIMEOUT,
                RESOURCES,
                SCALING,
                REGIONS,
                FALLBACK,
                SLEEP_AFTER,
                HEALTH,
                PLACEMENT,
                PROCESS_DEPLOY);
        return new TableShape(
                allowed.stream().map(KnownKey::partial).toList(),
                namesExcept(PROCESSES, allowed.stream().map(KnownKey::name).toArray(String[]::new)));
    }

    private static List<String> namesExcept(KnownKey key, String... allowed) {
        Shape shape = key.shape() instanceof MapShape map ? map.value() : key.shape();
        return ((TableShape) shape)
                .keys().stream()
                        .map(KnownKey::name)
                        .filter(name -> !List.of(allowed).contains(name))
                        .toList();
    }

    static KnownKey key(String name, Shape shape, String meaning) {
        return new KnownKey(name, shape, null, null, null, meaning, true);
    }

    private static KnownKey unsupported(String name, String instead) {
        return new KnownKey(name, text(0, 0), null, null, instead, "Not supported in this version.", true);
    }

    static TableShape table(KnownKey... keys) {
        return new TableShape(List.of(keys), List.of());
    }

    private static TableShape extended(TableShape table, KnownKey... more) {
        return new TableShape(
                Stream.concat(table.keys().stream(), Stream.of(more)).toList(), List.of());
    }

    static Shape text(int minLength, int maxLength) {
        return new TextShape(minLength, maxLength, null, "E_PATTERN", "a string");
    }

    static Shape formed(int minLength, int maxLength, String form, String expectation) {
        return new TextShape(minLength, maxLength, Pattern.compile(form, Pattern.DOTALL), "E_PATTERN", expectation);
    }

    static Shape choice(String... values) {
        return new ChoiceShape(List.of(values), Map.of());
    }
}
