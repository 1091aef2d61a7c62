package dev.vt.manifest;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.kernel.RegionCounts;
import dev.vt.kernel.SharedVolumes;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One process type of an environment, including the settings it inherits from {@code env} and {@code deploy}.
 *
 * @param image null to use the image of the app
 * @param dependsOn the processes that start before this one
 * @param secretsOnly the secret for each name that the process receives; null if it receives all
 * @param command null to use the image's entrypoint and cmd
 * @param args null to use the image's cmd, or no arguments if {@code command} is set
 * @param schedule null for a long-running process
 * @param scheduleTimeoutSeconds time limit of one scheduled run
 * @param stopSignalFromImage whether the manifest sets no signal, so that the image's STOPSIGNAL overrides
 *     {@code stop.signal}
 * @param workdir null to use the image's working directory
 * @param user null to use the image's user
 * @param vars {@code env.vars}, overridden by the variables of the process
 * @param prestart the command of {@code env}, then that of the process
 * @param health if null, an instance is ready when the command has run for 2 s and its declared ports accept
 *     connections
 * @param mounts the attached devices; if not empty, the process has at most one replica, which is replaced in place
 * @param binds the mounts that are shared, nested, repeated or of a subpath, sorted by path
 * @param pullAlways whether {@code image.pull_policy} is {@code always}
 * @param sleepAfterSeconds the idle time after which an instance sleeps; 0 if it never does
 * @param settings the same values by schema key, for the hash and for differences
 */
public record ProcessSpec(
        String name,
        @Nullable String image,
        List<String> dependsOn,
        @Nullable List<String> command,
        @Nullable List<String> args,
        @Nullable CronSchedule schedule,
        int scheduleTimeoutSeconds,
        @Nullable String workdir,
        @Nullable String user,
        SortedMap<String, String> vars,
        List<Prestart> prestart,
        Resources resources,
        Scaling scaling,
        Restart restart,
        List<Port> ports,
        @Nullable Health health,
        List<Mount> mounts,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Bind> binds,
        List<File> files,
        boolean secretsRequired,
        boolean secretsEnv,
        boolean secretsFiles,
        @Nullable Map<String, String> secretsOnly,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean substituteSecrets,
        Stop stop,
        boolean stopSignalFromImage,
        Placement placement,
        Rollout deploy,
        boolean pullAlways,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) int sleepAfterSeconds,
        @JsonIgnore RegionCounts regions,
        @JsonIgnore ProcessSettings settings) {
    /** Marks the process that vt adds. No manifest can set it. */
    static final String SERVES_VOLUMES = "serves_volumes";

    private static final int DEFAULT_SCHEDULE_TIMEOUT_SECONDS = 3600;

    public ProcessSpec {
        dependsOn = List.copyOf(dependsOn);
        secretsOnly = secretsOnly == null ? null : Collections.unmodifiableMap(new TreeMap<>(secretsOnly));
        args = args == null ? null : List.copyOf(args);
        command = command == null ? null : List.copyOf(command);
        vars = Collections.unmodifiableSortedMap(new TreeMap<>(vars));
        prestart = List.copyOf(prestart);
        ports = List.copyOf(ports);
        mounts = List.copyOf(mounts);
        binds = List.copyOf(binds);
        files = List.copyOf(files);
    }

    /** Whether a change of this secret of the environment changes what the process runs with. It can refer only to secrets that it receives. */
    public boolean usesSecret(String key) {
        return secretsOnly == null || secretsOnly.containsValue(key);
    }

    /** Whether the process is independent of the app's releases: it has its own image and no dependency. */
    public boolean outlivesRelease() {
        return image != null && dependsOn.isEmpty();
    }

    /** Returns the names in its {@link SecretReferences}, sorted; none unless it substitutes them. */
    public List<String> secretReferences() {
        if (!substituteSecrets) {
            return List.of();
        }
        List<String> texts = new ArrayList<>(vars.values());
        texts.addAll(command == null ? List.of() : command);
        texts.addAll(args == null ? List.of() : args);
        texts.addAll(health == null ? List.of() : health.command());
        prestart.forEach(each -> texts.addAll(each.argv()));
        files.forEach(file -> texts.add(file.content()));
        return SecretReferences.names(texts.stream());
    }

    /** Returns the environment's key of a secret that the process receives under this name. */
    public String secretKey(String name) {
        return secretsOnly == null ? name : secretsOnly.getOrDefault(name, name);
    }

    @JsonNaming(SnakeCaseStrategy.class)
    public record Prestart(List<String> argv, int timeoutSeconds) {
        public Prestart {
            argv = List.copyOf(argv);
        }
    }

    /** The resources of one instance. CPU is a soft share, memory a hard limit, and disk is scratch space. */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Resources(long memoryBytes, int cpuMillis, long diskBytes) {}

    /**
     * The bounds on the replica count. {@code min} is also the count until a scale is stored. Scaling to 0 is always
     * allowed.
     *
     * @param targetRequests the requests in flight per instance that autoscaling aims for
     * @param targetCpuPercent likewise, in percent of the CPU share
     * @param downAfterSeconds null for the default
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Scaling(
            int min,
            int max,
            @Nullable Integer targetRequests,
            @Nullable Integer targetCpuPercent,
            @Nullable Integer downAfterSeconds) {
        public Scaling(int min, int max) {
            this(min, max, null, null, null);
        }

        public boolean autoscales() {
            return targetRequests != null || targetCpuPercent != null;
        }

        /** Returns the nearest allowed number of replicas. */
        public int clamp(int replicas) {
            return replicas == 0 ? 0 : Math.clamp(replicas, min, max);
        }

        public boolean allows(int replicas) {
            return clamp(replicas) == replicas;
        }
    }

    /**
     * The restart policy of a process.
     *
     * @param maxRetries set only with {@code on-failure}
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Restart(String policy, @Nullable Integer maxRetries, int backoffSeconds) {}

    /** A declared port. Its name and its number, {@code internal}, are each unique in the process. */
    public record Port(String name, int internal, String protocol) {
        public boolean udp() {
            return protocol.equals(Ports.UDP);
        }
    }

    /**
     * The health check of a process.
     *
     * @param port null only for a {@code command} check
     * @param path set only for an {@code http} check
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Health(
            @Nullable Integer port,
            String type,
            @Nullable String path,
            int intervalSeconds,
            int timeoutSeconds,
            int gracePeriodSeconds,
            int successThreshold,
            int failureThreshold,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            Map<String, String> headers,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<String> command) {
        public Health {
            command = List.copyOf(command);
            headers = Collections.unmodifiableMap(new TreeMap<>(headers));
        }
    }

    @JsonNaming(SnakeCaseStrategy.class)
    public record Mount(String volume, String path, boolean readOnly) {}

    /**
     * A bind mount of a volume or of a part of it.
     *
     * @param subpath empty for the whole volume
     * @param file whether the subpath is a regular file
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Bind(String volume, String path, boolean readOnly, String subpath, boolean file, boolean shared) {}

    public boolean sharesVolumes() {
        return binds.stream().anyMatch(Bind::shared);
    }

    /** Whether this is the server of the environment's shared volumes, which runs no image. */
    public boolean servesVolumes() {
        return settings.has(SERVES_VOLUMES);
    }

    /** Returns the paths at which the process has private volumes. Its tasks do not have them. */
    public List<String> privatePaths() {
        return Stream.concat(
                        mounts.stream().map(Mount::path).filter(path -> !path.startsWith(SharedVolumes.ROOT)),
                        binds.stream().filter(bind -> !bind.shared()).map(Bind::path))
                .toList();
    }

    public record File(String path, String content, boolean executable) {}

    /**
     * The stop signal and grace period of a process.
     *
     * @param signal {@code TERM}, {@code INT}, {@code QUIT} or {@code HUP}
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Stop(String signal, int graceSeconds) {}

    /**
     * The placement constraints of a process. Label terms are {@code key=value}, {@code key!=value}, {@code key} or
     * {@code !key}.
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Placement(
            List<String> require,
            List<Preference> prefer,
            List<String> apart,
            List<String> together,
            String spreadBy,
            @Nullable String policy) {
        public Placement {
            require = List.copyOf(require);
            prefer = List.copyOf(prefer);
            apart = List.copyOf(apart);
            together = List.copyOf(together);
        }
    }

    public record Preference(String term, int weight) {}

    @JsonNaming(SnakeCaseStrategy.class)
    public record Rollout(
            int maxSurge,
            int maxUnavailable,
            int startupTimeoutSeconds,
            int progressTimeoutSeconds,
            int minReadySeconds,
            boolean autoRollback) {}

    /** {@code rolling}, or {@code replace} in place for a process with volumes. */
    public String strategy() {
        return mounts.isEmpty() ? "rolling" : "replace";
    }

    static ProcessSpec of(String name, JsonNode document) {
        JsonNode process = document.path("processes").path(name);
        JsonNode env = document.path("env");
        SortedMap<String, String> vars = new TreeMap<>();
        env.path("vars")
                .properties()
                .forEach(entry -> vars.put(entry.getKey(), entry.getValue().asText()));
        process.path("vars")
                .properties()
                .forEach(entry -> vars.put(entry.getKey(), entry.getValue().asText()));
        List<Prestart> prestart = new ArrayList<>();
        for (JsonNode owner : List.of(env, process)) {
            if (owner.has("prestart")) {
                prestart.add(new Prestart(
                        strings(owner.get("prestart")),
                        owner.path("prestart_timeout_seconds").asInt()));
            }
        }
        ObjectNode rollout = document.path("deploy").deepCopy();
        process.path("deploy").properties().forEach(entry -> rollout.set(entry.getKey(), entry.getValue()));
        rollout.remove(ReleaseCommand.KEYS);
        Stop stop = Json.convert(process.path("stop"), Stop.class);
        int scheduleTimeout = process.path("schedule_timeout_seconds").asInt(DEFAULT_SCHEDULE_TIMEOUT_SECONDS);
        ObjectNode resolved = process.deepCopy();
        resolved.put("schedule_timeout_seconds", scheduleTimeout);
        resolved.set("vars", Json.toTree(vars));
        resolved.set("deploy", rollout);
        // Each prestart command carries its own timeout.
        resolved.set("prestart", Json.toTree(prestart));
        resolved.remove("prestart_timeout_seconds");
        MountLayout layout = MountLayout.of(process, document);
        return new ProcessSpec(
                name,
                process.has("image") ? process.get("image").asText() : null,
                strings(process.path("depends_on")),
                process.has("command") ? strings(process.get("command")) : null,
                process.has("args") ? strings(process.get("args")) : null,
                process.has("schedule")
                        ? CronSchedule.parse(process.get("schedule").asText())
                                .in(ZoneId.of(process.path("schedule_timezone").asText("UTC")))
                        : null,
                scheduleTimeout,
                process.has("workdir") ? process.get("workdir").asText() : null,
                process.has("user") ? process.get("user").asText() : null,
                vars,
                prestart,
                Json.convert(process.path("resources"), Resources.class),
                scaling(process, regions(process)),
                Json.convert(process.path("restart"), Restart.class),
                EffectiveManifest.list(process.path("ports"), Port.class),
                process.has("health") ? Json.convert(process.get("health"), Health.class) : null,
                layout.devices(),
                layout.binds(),
                EffectiveManifest.list(process.path("files"), File.class),
                process.path("secrets").path("required").asBoolean(),
                process.path("secrets").path("env").asBoolean(),
                process.path("secrets").path("files").asBoolean(),
                process.path("secrets").has("only") ? selection(process.at("/secrets/only")) : null,
                process.path(SubstitutionRules.KEY).asBoolean(),
                stop,
                stop.signal().equals("TERM") && !process.has(Normalizer.EXPLICIT_TERM),
                Json.convert(process.path("placement"), Placement.class),
                Json.convert(rollout, Rollout.class),
                document.path("image").path("pull_policy").asText().equals("always"),
                process.path("sleep_after").asInt(),
                regions(process),
                new ProcessSettings(resolved));
    }

    static RegionCounts regions(JsonNode process) {
        Map<String, Integer> counts = new TreeMap<>();
        process.path("regions")
                .properties()
                .forEach(entry -> counts.put(entry.getKey(), entry.getValue().asInt()));
        return new RegionCounts(counts, strings(process.path("fallback")));
    }

    /** The counts of the regions replace the minimum, unless the process starts without replicas. */
    private static Scaling scaling(JsonNode process, RegionCounts regions) {
        ObjectNode scaling = process.path("scaling").deepCopy();
        if (regions.namesRegions() && scaling.path("min").asInt() > 0) {
            scaling.put("min", regions.total());
        }
        return Json.convert(scaling, Scaling.class);
    }

    private static Map<String, String> selection(JsonNode entries) {
        Map<String, String> secrets = new TreeMap<>();
        strings(entries).forEach(entry -> secrets.put(entry.replaceFirst("=.*", ""), entry.replaceFirst(".*=", "")));
        return secrets;
    }

    private static List<String> strings(JsonNode array) {
        return EffectiveManifest.list(array, String.class);
    }
}
