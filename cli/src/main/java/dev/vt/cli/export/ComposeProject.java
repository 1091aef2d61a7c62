package dev.vt.cli.export;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.vt.cli.apply.RouteItem;
import dev.vt.kernel.SharedVolumes;
import dev.vt.manifest.EffectiveManifest;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.SecretReferences;
import dev.vt.manifest.secrets.SecretBundle;
import dev.vt.manifest.secrets.SecretBytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts one environment to a Compose file and the files that it mounts. Pure. */
final class ComposeProject {
    static final String FILE = "compose.yaml";
    static final String PRIVATE = "rw-------";
    private static final String READABLE = "rw-r--r--";

    /** Compose reads it automatically. It holds the secret values, so that {@link #FILE} can be shared. */
    private static final String OVERRIDE = "compose.override.yaml";

    /** Likewise, for the secrets that commands and variables refer to. */
    private static final String VARIABLES = ".env";

    /**
     * @param images by process
     * @param replicas by process
     * @param secretValues empty if only the names are exported
     */
    record Input(
            Manifest manifest,
            String env,
            Map<String, String> images,
            Map<String, Integer> replicas,
            List<RouteItem> routes,
            List<Mount> mounts,
            List<String> secretNames,
            Optional<Map<String, byte[]>> secretValues) {}

    /** @param archived whether {@code volumes/<volume>.tar} exists */
    record Mount(String volume, String process, String path, boolean readOnly, boolean archived) {}

    /** @param mode as {@code ls} shows it */
    record Output(byte[] content, String mode) {}

    private final Input input;
    private final EffectiveManifest manifest;
    private final Map<String, Output> files = new TreeMap<>();
    private final List<String> omissions = new ArrayList<>();
    private final Map<String, Object> overrides = new TreeMap<>();
    private final Map<String, String> interpolated = new TreeMap<>();
    private final Set<Integer> hostPorts = new HashSet<>();

    ComposeProject(Input input) {
        this.input = input;
        this.manifest = input.manifest().effective(input.env());
        Map<String, Object> services = new LinkedHashMap<>();
        manifest.processes().values().stream()
                .filter(process -> !process.servesVolumes())
                .forEach(process -> services.put(process.name(), service(process)));
        if (manifest.releaseCommand() != null) {
            omissions.add("Compose does not run the release command; use docker compose run before an upgrade");
        }
        if (input.routes().stream().anyMatch(route -> route.kind().equals("http"))) {
            omissions.add(
                    "Compose publishes HTTP ports without TLS, hostnames and route options; put a proxy in front of them");
        }
        text(FILE, instructions() + ComposeYaml.of(Map.of("services", services)));
        if (!interpolated.isEmpty()) {
            text(
                    VARIABLES,
                    interpolated.entrySet().stream()
                            .map(entry -> entry.getKey() + "=" + dotenvValue(entry.getValue()) + "\n")
                            .collect(Collectors.joining()));
        }
        if (!overrides.isEmpty()) {
            text(OVERRIDE, "# Contains the values of secrets.\n" + ComposeYaml.of(Map.of("services", overrides)));
        }
    }

    /** Returns the files by their path relative to the Compose file. */
    Map<String, Output> files() {
        return files;
    }

    /** Returns what vt does and Compose does not. */
    List<String> omissions() {
        return omissions;
    }

    /** Returns secrets in the format of {@code /run/secrets/platform.env}. */
    static byte[] secretsFile(Map<String, byte[]> values) {
        Map<String, SecretBytes> secrets = new TreeMap<>();
        values.forEach((name, value) -> secrets.put(name, SecretBytes.owning(value.clone())));
        if (SecretBundle.of(secrets) instanceof SecretBundle.Result.Accepted(SecretBundle bundle)) {
            return bundle.canonical().reveal();
        }
        throw new IllegalStateException("the server returned secrets that it would refuse");
    }

    private String instructions() {
        List<String> lines = new ArrayList<>(List.of("To run this without vt, in this directory (Podman works too):"));
        if (input.images().values().stream().anyMatch(image -> image.startsWith("localhost/"))) {
            lines.add("  tar -C ../../../images -c . | docker load");
        }
        input.mounts().stream()
                .filter(Mount::archived)
                .forEach(mount -> lines.add(
                        "  mkdir volumes/%1$s && sudo tar -C volumes/%1$s --numeric-owner --xattrs -xpf volumes/%1$s.tar"
                                .formatted(mount.volume())));
        lines.add("  docker compose up -d");
        return lines.stream().map(line -> "# " + line + "\n").collect(Collectors.joining());
    }

    private Map<String, Object> service(ProcessSpec process) {
        Map<String, Object> service = new LinkedHashMap<>();
        BiConsumer<String, @Nullable Object> put = (key, value) -> {
            if (value != null && !value.equals(Map.of()) && !value.equals(List.of())) {
                service.put(key, value);
            }
        };
        List<Map<String, Object>> volumes = volumes(process);
        Map<String, Object> environment = new TreeMap<>();
        mainPort(process).ifPresent(port -> environment.put("PORT", port.toString()));
        process.vars().forEach((name, value) -> environment.put(name, substituted(process, value)));
        secrets(process, environment, volumes);
        int replicas = input.replicas().getOrDefault(process.name(), 1);
        boolean scheduled = process.schedule() != null;
        List<String> ports = ports(process);
        if (replicas > 1 && !ports.isEmpty()) {
            omissions.add("Compose runs one instance of " + process.name() + " instead of " + replicas
                    + ", because it publishes a port");
            replicas = 1;
        }
        put.accept("image", input.images().get(process.name()));
        put.accept("entrypoint", substituted(process, process.command()));
        put.accept("command", substituted(process, process.args()));
        put.accept("working_dir", process.workdir());
        put.accept("user", process.user());
        put.accept("environment", environment);
        put.accept("ports", ports);
        put.accept("volumes", volumes);
        put.accept("depends_on", dependencies(process));
        if (!process.settings().aliases().isEmpty()) {
            put.accept(
                    "networks",
                    Map.of("default", Map.of("aliases", process.settings().aliases())));
        }
        put.accept("healthcheck", healthcheck(process));
        put.accept("restart", scheduled ? "no" : restart(process.restart()));
        put.accept("mem_limit", process.resources().memoryBytes() / (1 << 20) + "m");
        put.accept(
                "stop_signal",
                process.stopSignalFromImage() ? null : "SIG" + process.stop().signal());
        put.accept("stop_grace_period", process.stop().graceSeconds() + "s");
        put.accept("deploy", replicas == 1 || scheduled ? null : Map.of("replicas", replicas));
        if (scheduled) {
            service.put("profiles", List.of("scheduled"));
            omissions.add("Compose has no schedules; start " + process.name()
                    + " from cron with docker compose run --rm " + process.name());
        }
        if (!process.prestart().isEmpty()) {
            omissions.add("Compose does not run the prestart command of " + process.name());
        }
        return service;
    }

    private List<Map<String, Object>> volumes(ProcessSpec process) {
        List<Map<String, Object>> volumes = new ArrayList<>();
        input.mounts().stream()
                .filter(mount ->
                        mount.process().equals(process.name()) && !mount.path().startsWith(SharedVolumes.ROOT))
                .forEach(mount -> volumes.add(bind("volumes/" + mount.volume(), mount.path(), mount.readOnly())));
        for (ProcessSpec.Bind part : process.binds()) {
            String subpath = part.subpath().isEmpty() ? "" : "/" + part.subpath();
            input.mounts().stream()
                    .filter(mount -> mount.path().equals(SharedVolumes.ROOT + part.volume()))
                    .forEach(mount ->
                            volumes.add(bind("volumes/" + mount.volume() + subpath, part.path(), part.readOnly())));
        }
        process.files().forEach(file -> volumes.add(manifestFile(process, file)));
        return volumes;
    }

    private List<Object> substituted(ProcessSpec process, @Nullable List<String> words) {
        return words == null
                ? List.of()
                : words.stream().map(word -> substituted(process, word)).toList();
    }

    private Object substituted(ProcessSpec process, String text) {
        if (!process.substituteSecrets()) {
            return text;
        }
        return new ComposeYaml.Required(SecretReferences.replace(text, name -> {
            String key = process.secretKey(name);
            secretText(key).ifPresent(value -> interpolated.put(ComposeYaml.Required.variable(key), value));
            return SecretReferences.to(key);
        }));
    }

    /** Without the values, the file is only a template, and Compose refuses to start until the user names a complete one. */
    private Map<String, Object> manifestFile(ProcessSpec process, ProcessSpec.File file) {
        List<String> names =
                process.substituteSecrets() ? SecretReferences.names(Stream.of(file.content())) : List.of();
        if (names.stream().allMatch(name -> secretText(process.secretKey(name)).isPresent())) {
            String content = names.isEmpty()
                    ? file.content()
                    : SecretReferences.replace(
                            file.content(),
                            name -> secretText(process.secretKey(name)).orElseThrow());
            return file(process, file.path(), content.getBytes(UTF_8), file.executable());
        }
        String template = "files/" + process.name() + file.path() + ".template";
        String variable = ComposeYaml.Required.variable(process.name().toUpperCase(Locale.ROOT)) + "_FILE_"
                + (process.files().indexOf(file) + 1);
        text(template, file.content());
        omissions.add("Compose cannot insert secrets into " + template + "; write them into a copy, and set " + variable
                + " to its path");
        Map<String, Object> mount = bind(template, file.path(), false);
        mount.put("source", new ComposeYaml.Required(SecretReferences.to(variable)));
        return mount;
    }

    /** Empty if the value is not exported or is not text. */
    private Optional<String> secretText(String key) {
        return input.secretValues().map(values -> values.get(key)).flatMap(ComposeProject::asText);
    }

    private static Optional<String> asText(byte[] value) {
        return Optional.of(new String(value, UTF_8))
                .filter(text -> text.indexOf(0) < 0 && Arrays.equals(text.getBytes(UTF_8), value));
    }

    /** Compose tools differ in their escapes, so single quotes are used where they suffice. */
    private static String dotenvValue(String text) {
        return text.matches("[^'\\\\\r\n]*")
                ? "'" + text + "'"
                : '"'
                        + text.replaceAll("[\\\\\"$]", "\\\\$0")
                                .replace("\n", "\\n")
                                .replace("\r", "\\r")
                        + '"';
    }

    private void secrets(ProcessSpec process, Map<String, Object> environment, List<Map<String, Object>> volumes) {
        Map<String, String> selected = new TreeMap<>();
        input.secretNames().forEach(name -> selected.put(name, name));
        if (process.secretsOnly() != null) {
            selected.clear();
            selected.putAll(process.secretsOnly());
            selected.values().retainAll(input.secretNames());
        }
        if (selected.isEmpty()) {
            return;
        }
        if (input.secretValues().isEmpty()) {
            if (process.secretsEnv()) {
                selected.forEach(
                        (name, secret) -> environment.put(name, new ComposeYaml.Required(SecretReferences.to(secret))));
            }
            if (process.secretsFiles() || !process.secretsEnv()) {
                omissions.add("Compose gives " + process.name()
                        + " no files in /run/secrets, because the values are not exported");
            }
            return;
        }
        Map<String, byte[]> values = new TreeMap<>(input.secretValues().get());
        Map<String, byte[]> own = new TreeMap<>();
        selected.forEach((name, secret) -> own.put(name, values.getOrDefault(secret, new byte[0])));
        volumes.add(file(process, "/run/secrets/platform.env", secretsFile(own), false));
        if (process.secretsFiles()) {
            own.forEach((name, value) -> volumes.add(file(process, "/run/secrets/" + name, value, false)));
        }
        if (process.secretsEnv()) {
            overrides.put(process.name(), Map.of("environment", variables(process, own)));
        }
    }

    private Map<String, String> variables(ProcessSpec process, Map<String, byte[]> secrets) {
        Map<String, String> variables = new TreeMap<>();
        secrets.forEach((name, value) -> {
            Optional<String> text = asText(value);
            if (text.isPresent()) {
                variables.put(name, text.get());
            } else {
                omissions.add("Compose cannot give " + process.name() + " the variable " + name
                        + ", whose value is not text");
            }
        });
        return variables;
    }

    /** Any user of the container may need the file, whatever the umask is. The manifest's rules keep {@code ..} out of the path. */
    private Map<String, Object> file(ProcessSpec process, String path, byte[] content, boolean executable) {
        String source = "files/" + process.name() + path;
        files.put(source, new Output(content, executable ? "rwxr-xr-x" : READABLE));
        return bind(source, path, false);
    }

    private static Map<String, Object> bind(String source, String target, boolean readOnly) {
        Map<String, Object> mount = new LinkedHashMap<>();
        mount.put("type", "bind");
        mount.put("source", "./" + source);
        mount.put("target", target);
        if (readOnly) {
            mount.put("read_only", true);
        }
        return mount;
    }

    /** A port that a route restricts is published only on loopback. */
    private List<String> ports(ProcessSpec process) {
        List<String> ports = new ArrayList<>();
        Map<Integer, List<RouteItem>> byPort = input.routes().stream()
                .filter(route -> route.target().processType().equals(process.name())
                        && !route.kind().equals("udp")
                        && route.options().redirectTo().isEmpty())
                .collect(Collectors.groupingBy(route -> route.target().port(), TreeMap::new, Collectors.toList()));
        byPort.forEach((port, routes) -> {
            int host = routes.getFirst().kind().equals("http")
                    ? port
                    : routes.getFirst().listenPort();
            while (!hostPorts.add(host)) {
                host++;
            }
            boolean restricted = routes.stream()
                    .anyMatch(route -> route.options().passwordProtected()
                            || !route.options().allow().isEmpty());
            ports.add((restricted ? "127.0.0.1:" : "") + host + ":" + port);
        });
        input.routes().stream()
                .filter(route -> route.kind().equals("udp")
                        && route.target().processType().equals(process.name()))
                .forEach(route ->
                        ports.add(route.listenPort() + ":" + route.target().port() + "/udp"));
        return ports;
    }

    /** Returns the value that vt gives to {@code PORT}. */
    private Optional<Integer> mainPort(ProcessSpec process) {
        List<Integer> declared = Stream.concat(
                        input.manifest().firstPort(process.name()).stream(),
                        process.ports().stream().filter(port -> !port.udp()).map(ProcessSpec.Port::internal))
                .toList();
        return declared.stream()
                .filter(port ->
                        Objects.requireNonNullElse(manifest.routes(), List.<EffectiveManifest.RouteSpec>of()).stream()
                                .anyMatch(route -> route.process().equals(process.name()) && route.port() == port))
                .findFirst()
                .or(() -> Optional.ofNullable(process.health()).map(ProcessSpec.Health::port))
                .or(() -> declared.stream().findFirst());
    }

    private Map<String, Object> dependencies(ProcessSpec process) {
        Map<String, Object> conditions = new TreeMap<>();
        for (String name : process.dependsOn()) {
            ProcessSpec other = manifest.process(name).orElseThrow();
            String condition = other.restart().policy().equals("never")
                    ? "service_completed_successfully"
                    : healthcheck(other).isEmpty() ? "service_started" : "service_healthy";
            conditions.put(name, Map.of("condition", condition));
        }
        return conditions;
    }

    /** Compose has only command checks. */
    private Map<String, Object> healthcheck(ProcessSpec process) {
        ProcessSpec.Health health = process.health();
        if (health == null || health.command().isEmpty()) {
            return Map.of();
        }
        return new TreeMap<>(Map.of(
                "test",
                        Stream.concat(Stream.of("CMD"), substituted(process, health.command()).stream())
                                .toList(),
                "interval", health.intervalSeconds() + "s",
                "timeout", health.timeoutSeconds() + "s",
                "start_period",
                        Math.max(health.gracePeriodSeconds(), process.deploy().startupTimeoutSeconds()) + "s",
                "retries", health.failureThreshold()));
    }

    private static String restart(ProcessSpec.Restart restart) {
        return switch (restart.policy()) {
            case "never" -> "no";
            case "on-failure" -> restart.maxRetries() == null ? "on-failure" : "on-failure:" + restart.maxRetries();
            default -> "unless-stopped";
        };
    }

    private void text(String path, String content) {
        files.put(
                path,
                new Output(
                        content.getBytes(UTF_8), path.equals(OVERRIDE) || path.equals(VARIABLES) ? PRIVATE : READABLE));
    }
}
