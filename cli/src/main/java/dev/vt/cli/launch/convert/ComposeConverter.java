package dev.vt.cli.launch.convert;

import dev.vt.cli.core.Hints;
import dev.vt.cli.core.Names;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts a Compose file. An app has one image, so the main service and the services that share its image become
 * processes, and every other service needs an app of its own.
 */
final class ComposeConverter {
    /** Only these ports get a public route. A database port that is published for development must not become public. */
    private static final Set<Integer> HTTP_PORTS = Set.of(80, 3000, 4000, 5000, 8000, 8080, 8888);

    private static final Pattern PORT = Pattern.compile("(?:.*:)?([0-9]+)(?:/tcp)?");
    private static final String VOLUME_SIZE = "10Gi";

    private final Section services;
    private final String file;
    private final @Nullable Integer httpPort;
    private final Conversion out = new Conversion();

    private ComposeConverter(Section services, String file, @Nullable Integer httpPort) {
        this.services = services;
        this.file = file;
        this.httpPort = httpPort;
    }

    /**
     * @param service the main service; null for the first that is built, or else the first that publishes an HTTP port
     * @param httpPort the main service's HTTP port; null to recognize a usual one
     */
    static Conversion convert(Section root, String file, @Nullable String service, @Nullable Integer httpPort) {
        ComposeConverter converter = new ComposeConverter(root.table("services"), file, httpPort);
        Conversion out = converter.out;
        String main = converter.main(service);
        out.appName = root.scalar("name", Values::name).orElse(null);
        if (service != null) {
            out.appName = Values.name(service).orElse(null);
        }
        converter.convertServices(main);
        root.use("version");
        root.keys().stream().filter(key -> key.startsWith("x-")).forEach(root::use);
        Section volumes = root.table("volumes");
        for (String name : volumes.keys()) {
            // The options of a volume, such as its driver, remain unused.
            List<Section> _ = volumes.tables(name);
            volumes.use(name);
        }
        out.skipUnused(root);
        return out;
    }

    private String main(@Nullable String wanted) {
        List<String> names = services.keys();
        if (names.isEmpty()) {
            throw new CliException(
                    CliError.usage("invalid_argument", file + " has no services", SourceFile.IGNORE_HINT));
        }
        if (wanted != null && !names.contains(wanted)) {
            throw new CliException(CliError.usage(
                    "invalid_argument", file + " has no service '" + wanted + "'", "use one of " + Names.some(names)));
        }
        return Optional.ofNullable(wanted)
                .or(() -> names.stream()
                        .filter(name -> services.table(name).peek("build") != null)
                        .findFirst())
                .or(() -> names.stream()
                        .filter(name -> publishesHttp(services.table(name)))
                        .findFirst())
                .orElse(names.getFirst());
    }

    private static boolean publishesHttp(Section service) {
        return service.peek("ports") instanceof List<?> ports
                && ports.stream().flatMap(port -> containerPort(port).stream()).anyMatch(HTTP_PORTS::contains);
    }

    private void convertServices(String main) {
        Section first = services.table(main);
        image(first);
        process(main, first, true);
        for (String name : services.keys()) {
            Section service = services.table(name);
            if (name.equals(main)) {
                continue;
            }
            if (sameImage(first, service) && Values.name(name).isPresent()) {
                service.use("image", "build");
                process(name, service, false);
            } else {
                service.useAll();
                services.use(name);
                String word = Hints.quote(name);
                out.skip(
                        services.path(name),
                        "it has another image, so it needs an app of its own: vt launch --from " + Hints.quote(file)
                                + " --service " + word + " --dir " + word);
            }
        }
    }

    private static boolean sameImage(Section main, Section other) {
        String key = other.peek("build") == null ? "image" : "build";
        return other.peek(key) != null && Objects.equals(main.peek(key), other.peek(key));
    }

    private void image(Section service) {
        if (service.peek("build") == null) {
            out.image = service.scalar("image", Interpolation::resolve).orElse(null);
            return;
        }
        // With a build, the image is only the tag of the result.
        service.use("image");
        Section build = service.table("build");
        service.text("build")
                .or(() -> build.text("context"))
                .filter(context -> !context.matches("\\./?"))
                .ifPresent(context -> out.skip(
                        service.path("build"),
                        "the build context is the directory of vt.toml, so that file must be in " + context));
        BuildSettings.report(out, build, "target");
    }

    private void process(String name, Section service, boolean main) {
        ProcessDraft process = new ProcessDraft(Values.name(name).orElse("web"));
        out.processes.add(process);
        process.settings
                .set("command", command(service, "entrypoint"))
                .set("args", command(service, "command"))
                .set("workdir", service.scalar("working_dir", Interpolation::resolve))
                .set("user", service.scalar("user", Interpolation::resolve));
        Section deploy = service.table("deploy");
        Section limits = deploy.table("resources").table("limits");
        process.replicas = deploy.scalar("replicas", Values.integer(0, 100)).orElse(1);
        process.resources
                .set("memory", service.scalar("mem_limit", Values.size("")))
                .set("memory", limits.scalar("memory", Values.size("")))
                .set("cpu", service.scalar("cpus", Values::cores))
                .set("cpu", limits.scalar("cpus", Values::cores));
        process.restart.set("policy", service.scalar("restart", ComposeConverter::restartPolicy));
        process.stop
                .set("signal", service.scalar("stop_signal", Values::signal))
                .set("grace_seconds", service.scalar("stop_grace_period", Values.seconds("s", 0, 300)));
        environment(service, process);
        ports(service, process, main);
        items(service, "volumes").forEach(volume -> volume(service.path("volumes"), volume, process));
        if (service.peek("healthcheck") != null) {
            service.use("healthcheck");
            out.skip(
                    service.path("healthcheck"), "a health check uses a TCP port or an HTTP path, and runs no command");
        }
        service.use("container_name");
    }

    private List<String> command(Section service, String key) {
        List<String> words = new ArrayList<>();
        for (String word : Values.command(service, key)) {
            Optional<String> resolved = Interpolation.resolve(word);
            if (resolved.isEmpty()) {
                out.skip(service.path(key), "it uses a variable of the shell that runs Compose");
                return List.of();
            }
            words.add(resolved.get());
        }
        return words;
    }

    private static Optional<String> restartPolicy(String policy) {
        return switch (policy) {
            case "always", "unless-stopped" -> Optional.of("always");
            case "on-failure" -> Optional.of("on-failure");
            case "no", "false" -> Optional.of("never");
            default -> Optional.empty();
        };
    }

    private void environment(Section service, ProcessDraft process) {
        Section table = service.table("environment");
        for (String name : table.keys()) {
            variable(table.path(name), name, table.text(name), process);
            table.use(name);
        }
        for (String entry : service.texts("environment")) {
            String[] parts = entry.split("=", 2);
            Optional<String> value = parts.length == 2 ? Optional.of(parts[1]) : Optional.empty();
            variable(table.path(parts[0]), parts[0], value, process);
        }
        service.texts("env_file").stream()
                .filter(name -> !out.envFiles.contains(name))
                .forEach(out.envFiles::add);
    }

    private void variable(String path, String name, Optional<String> value, ProcessDraft process) {
        value.flatMap(Interpolation::resolve)
                .ifPresentOrElse(
                        text -> out.variable(process.vars, path, name, text),
                        () -> out.needSecret(path, name, "its value is not in the file; set it as a secret"));
    }

    private void ports(Section service, ProcessDraft process, boolean main) {
        if (main && httpPort != null) {
            out.serveHttp(process, httpPort);
        }
        for (Object entry : items(service, "ports")) {
            Optional<Integer> found = containerPort(entry);
            if (found.isEmpty()) {
                out.skip(service.path("ports"), entry + " is not a single TCP port");
                continue;
            }
            int port = found.get();
            process.ports.add(port);
            boolean http = httpPort == null ? HTTP_PORTS.contains(port) && !isLoopback(entry) : port == httpPort;
            if (!http || !out.serveHttp(process, port)) {
                out.skip(service.path("ports"), "port " + port + " is not published; add a route if it must be public");
            }
        }
        service.texts("expose").forEach(entry -> containerPort(entry).ifPresent(process.ports::add));
    }

    private static Optional<Integer> containerPort(Object entry) {
        if (entry instanceof Map<?, ?> port) {
            return "udp".equals(port.get("protocol"))
                    ? Optional.empty()
                    : Values.port(String.valueOf(port.get("target")));
        }
        Matcher port = PORT.matcher(String.valueOf(entry));
        return port.matches() ? Values.port(port.group(1)) : Optional.empty();
    }

    private static boolean isLoopback(Object entry) {
        Object address = entry instanceof Map<?, ?> port ? port.get("host_ip") : entry;
        return String.valueOf(address).matches("(127\\.|\\[?::1\\b|localhost).*");
    }

    private void volume(String path, Object entry, ProcessDraft process) {
        List<String> parts = entry instanceof Map<?, ?> map
                ? List.of(
                        Objects.toString(map.get("source"), ""),
                        Objects.toString(map.get("target"), ""),
                        Boolean.TRUE.equals(map.get("read_only")) ? "ro" : "rw")
                : List.of(String.valueOf(entry).split(":", -1));
        Optional<String> name = Values.name(parts.getFirst());
        if (parts.size() < 2 || !parts.getFirst().matches("[A-Za-z0-9][A-Za-z0-9_.-]*") || name.isEmpty()) {
            out.skip(path, entry + " is not a named volume; copy files into the image, or declare a volume");
            return;
        }
        TomlTable mount = new TomlTable().set("path", parts.get(1).replaceFirst("(.)/+$", "$1"));
        if (parts.size() > 2 && List.of(parts.get(2).split(",", -1)).contains("ro")) {
            mount.set("read_only", true);
        }
        out.mount(process, path, name.get(), VOLUME_SIZE, mount);
    }

    private static List<?> items(Section service, String key) {
        if (service.peek(key) instanceof List<?> items) {
            service.use(key);
            return items;
        }
        return List.of();
    }
}
