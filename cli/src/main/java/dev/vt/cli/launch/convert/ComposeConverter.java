package dev.vt.cli.launch.convert;

import dev.vt.cli.core.InputFiles;
import dev.vt.cli.core.Names;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.image.ImageBuild;
import dev.vt.cli.launch.convert.ComposePorts.Published;
import dev.vt.images.ImageHealthCheck;
import dev.vt.manifest.BuildSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts a Compose file to one app. The main service gives the app its image, and every service becomes a process. */
final class ComposeConverter {
    private static final int MAX_GRACE_SECONDS = 300;

    private final SourceFile.Options options;
    private final String file;
    private final Conversion out;
    private final ComposeProject project;
    private final Section root;
    private final Section services;
    private final ComposeEnvironment environment;

    /** The services that become processes, the main one first. */
    private final SequencedMap<String, ProcessDraft> processes = new LinkedHashMap<>();

    private @Nullable ComposeDatabase database;

    private ComposeConverter(Path source, String file, SourceFile.Options options, PrivateFiles files)
            throws IOException {
        this.options = options;
        this.file = file;
        this.out = new Conversion();
        this.project = new ComposeProject(source, file, out, files);
        this.root = project.read();
        this.services = root.table("services");
        this.environment = new ComposeEnvironment(project, root.table("secrets"), out);
    }

    static Conversion convert(Path source, String file, SourceFile.Options options, PrivateFiles files)
            throws IOException {
        return new ComposeConverter(source, file, options, files).convert();
    }

    private Conversion convert() throws IOException {
        Optional<String> projectName = Optional.ofNullable(project.variables().get("COMPOSE_PROJECT_NAME"));
        out.appName = Optional.ofNullable(options.service())
                .or(() -> projectName)
                .or(() -> root.text("name"))
                .flatMap(Values::name)
                .orElse(null);
        if (project.variables().isEmpty()
                && !Files.exists(project.path(".env"))
                && Files.isRegularFile(options.directory().resolve(".env"))) {
            out.skip(
                    ".env",
                    "variables in the Compose file come only from " + project.shown(".env")
                            + "; in place of --env-file, create that as a link");
        }
        select();
        out.storage.putAll(options.storage());
        ComposeFiles files = new ComposeFiles(project, options.directory(), out);
        ComposeVolumes volumes = new ComposeVolumes(project, root, files, out);
        Map<String, ImageHealthCheck> imageChecks = new HashMap<>();
        for (Map.Entry<String, ProcessDraft> entry : processes.entrySet()) {
            Section service = services.table(entry.getKey());
            ProcessDraft process = entry.getValue();

            environment.convert(
                    service,
                    process,
                    database == null
                            ? ComposeDatabase.Changes.NONE
                            : database.redirect(service, environment.known(service)));
            // After the variables, whose names the secrets of a command must not take.
            settings(service, process);
            ImageFacts image = facts(process);
            ports(entry.getKey(), service, process, image);
            volumes.add(service, process, runsOnce(entry.getKey()) ? List.of() : image.volumes());
            if (!runsOnce(entry.getKey())) {
                Optional.ofNullable(image.healthCheck()).ifPresent(check -> imageChecks.put(entry.getKey(), check));
            }
            restart(entry.getKey(), service, process);
        }
        volumes.convert(processes);
        ComposeRestrictions.findLost(project, root, processes.keySet(), out);
        new ComposeRoutes(services, processes, options, out).convert();
        Map<String, String> variables = project.variables();
        processes.forEach((name, process) -> ComposeHealth.convert(
                services.table(name),
                imageChecks.get(name),
                condition(processes.keySet(), name, "service_healthy"),
                process,
                new Substitutions(out, process, variables),
                out));
        StringBuilder text = new StringBuilder(environment.text()).append('\n').append(files.text());
        processes.forEach((name, process) -> {
            text.append(process.settings.render(""))
                    .append(process.health.render(""))
                    .append(process.substituted.values());
            if (database != null) {
                database.reportOtherUses(services.path(name), process);
            }
        });
        new ComposeNames(root, processes, text.toString(), out).convert();
        reportRest();
        return out;
    }

    private ImageFacts facts(ProcessDraft process) throws IOException {
        if (process.build == null) {
            return options.images().of(process.image == null ? out.image : process.image);
        }
        Optional<Path> dockerfile = ImageBuild.file(options.directory(), process.build);
        return dockerfile.isPresent() ? Dockerfiles.read(InputFiles.text(dockerfile.get())) : ImageFacts.NONE;
    }

    private void select() throws IOException {
        List<String> active = active();
        String main = main(active);
        out.postgres = active.stream()
                .filter(name -> !name.equals(main))
                .flatMap(name -> PostgresService.of(name, services.table(name)).stream())
                .findFirst()
                .orElse(null);
        if (out.postgres instanceof PostgresService postgres && options.databaseHost() instanceof String host) {
            Section service = services.table(postgres.name());
            database = new ComposeDatabase(postgres, service, environment.known(service), host, out);
            database.replaceService();
            active.remove(postgres.name());
        }
        Section first = services.table(main);
        out.image = image(first);
        if (out.image == null) {
            out.build = build(first);
        }
        processes.put(main, out.addProcess(main));
        for (String name : active) {
            Section service = services.table(name);
            if (name.equals(main)) {
                continue;
            }
            if (sameImage(first, service)) {
                service.use("image", "build");
                processes.put(name, out.addProcess(name));
            } else if (options.service() != null) {
                leaveOut(name, "it has another image than the service that was selected");
            } else {
                ProcessDraft process = out.addProcess(name);
                process.image = image(service);
                if (process.image == null) {
                    BuildSpec own = build(service);
                    process.build = new BuildSpec(
                            Objects.requireNonNullElse(own.context(), "."), own.dockerfile(), own.target(), own.args());
                }
                processes.put(name, process);
            }
        }
    }

    /** Returns the services that {@code docker compose up} starts. */
    private List<String> active() throws IOException {
        List<String> enabled =
                List.of(project.variables().getOrDefault("COMPOSE_PROFILES", "").split("\\s*,\\s*", -1));
        List<String> active = new ArrayList<>();
        for (String name : services.keys()) {
            List<String> profiles = services.table(name).texts("profiles");
            if (ComposePorts.isTraefik(services.table(name)) && !name.equals(options.service())) {
                leaveOut(name, "it does not run, because it needs Docker; the route in vt.toml replaces it");
            } else if (profiles.isEmpty()
                    || name.equals(options.service())
                    || enabled.contains("*")
                    || profiles.stream().anyMatch(enabled::contains)) {
                active.add(name);
            } else {
                leaveOut(
                        name,
                        "it does not run, because its profile is off; to include it, set COMPOSE_PROFILES="
                                + profiles.getFirst() + " in .env");
            }
        }
        return active;
    }

    private String main(List<String> active) {
        String wanted = options.service();
        if (active.isEmpty()) {
            throw SourceFile.invalid(
                    file + " has no services" + (services.keys().isEmpty() ? "" : " without a profile"));
        }
        if (wanted != null && !active.contains(wanted)) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    file + " has no service '" + wanted + "'",
                    "use one of " + Names.some(services.keys())));
        }
        return wanted != null
                ? wanted
                : Collections.min(
                        active,
                        Comparator.comparing(
                                        (String name) -> services.table(name).peek("build") == null)
                                .thenComparing(name -> ComposePorts.isBacking(services.table(name)))
                                .thenComparing(name -> ComposePorts.isProxy(services.table(name)))
                                .thenComparing(
                                        name -> condition(services.keys(), name, "service_completed_successfully"))
                                .thenComparingInt(name -> ComposePorts.web(services.table(name))
                                        .map(Published::rank)
                                        .orElse(Integer.MAX_VALUE))
                                .thenComparing(name -> condition(active, name, "")));
    }

    private void leaveOut(String name, String reason) {
        services.table(name).useAll();
        out.skip(services.path(name), reason);
    }

    private static boolean sameImage(Section main, Section other) {
        String key = other.peek("build") == null ? "image" : "build";
        return other.peek(key) != null && Objects.equals(main.peek(key), other.peek(key));
    }

    /** Null if the image is built; its name is then only the tag of the result. */
    private @Nullable String image(Section service) {
        service.use("image");
        if (service.peek("build") instanceof Map<?, ?> build) {
            Path dockerfile = project.path(Objects.toString(build.get("context"), ".") + "/"
                    + Objects.toString(build.get("dockerfile"), "Dockerfile"));
            if (service.peek("image") == null || Files.exists(dockerfile)) {
                return null;
            }
            service.use("build");
            out.skip(service.path("build"), "the Dockerfile is missing, so the image is pulled");
        }
        return switch (service.peek("image")) {
            case String reference -> reference;
            case Withheld withheld ->
                throw SourceFile.invalid(file + ": " + service.path("image") + ": " + withheld.reason());
            case null, default -> throw SourceFile.invalid(file + ": " + service.path("image") + " is missing");
        };
    }

    private BuildSpec build(Section service) {
        Section build = service.table("build");
        String context = build.text("context").orElse(".");
        if (context.matches("(?s)([a-z]+://|git@).*")) {
            out.lose(
                    build.path("context"),
                    "only a local directory can be built; clone it, and set image.build.context");
            context = ".";
        }
        Path directory = options.directory().toAbsolutePath().normalize();
        return BuildSettings.convert(
                out, build, directory.relativize(project.path(context)).toString(), "target");
    }

    private void settings(Section service, ProcessDraft process) throws IOException {
        Substitutions secrets = new Substitutions(out, process, project.variables());
        process.settings
                .set("image", Optional.ofNullable(process.image))
                .set("depends_on", dependencies(service))
                .set("command", secrets.command(service, "entrypoint"))
                .set("args", secrets.command(service, "command"))
                .set("workdir", service.text("working_dir"))
                .set("user", service.text("user"));
        Section deploy = service.table("deploy");
        Section limits = deploy.table("resources").table("limits");
        // Opened so that its keys are reported singly: a reserved device is a loss, and reserved memory is not.
        Section _ = deploy.table("resources").table("reservations");
        process.replicas = deploy.strict("replicas", Values.integer(0, 100), "from 0 to 100")
                .or(() -> service.strict("scale", Values.integer(0, 100), "from 0 to 100"))
                .orElse(1);
        Optional<String> memory = Stream.of(
                        limit(limits, "memory", Values::memory, "a size such as 512m"),
                        limit(service, "mem_limit", Values::memory, "a size such as 512m"))
                .flatMap(Optional::stream)
                .findFirst()
                .or(() -> ComposeMemory.estimate(service, out));
        if (memory.isEmpty()) {
            out.defaultMemory.add(process.name);
        }
        process.resources
                .set("memory", memory)
                .set("cpu", limit(service, "cpus", Values::cores, "from 0.05 to 64"))
                .set("cpu", limit(limits, "cpus", Values::cores, "from 0.05 to 64"));
        Optional<Integer> grace = service.strict(
                "stop_grace_period", Values.seconds("s", 0, Integer.MAX_VALUE), "a duration such as 1m30s");
        if (grace.orElse(0) > MAX_GRACE_SECONDS) {
            out.skip(
                    service.path("stop_grace_period"), "the process is killed after " + MAX_GRACE_SECONDS + " seconds");
        }
        process.stop
                .set("signal", service.scalar("stop_signal", Values::signal))
                .set("grace_seconds", grace.map(seconds -> Math.min(seconds, MAX_GRACE_SECONDS)));
        if (service.peek("entrypoint") != null && process.settings.get("command") == null) {
            // An empty entrypoint removes that of the image.
            process.settings.rename("args", "command");
        }
        ComposeLosses.review(service, out);
    }

    /** A limit of 0 is no limit. */
    private static <T> Optional<T> limit(
            Section table, String key, Function<String, Optional<T>> convert, String expected) {
        if (String.valueOf(table.peek(key)).matches("0(\\.0*)?|-1")) {
            table.use(key);
            return Optional.empty();
        }
        return table.strict(key, convert, expected);
    }

    private List<String> dependencies(Section service) {
        Section dependencies = service.table("depends_on");
        for (String name : dependencies.keys()) {
            Optional<String> _ = dependencies
                    .table(name)
                    .matching(
                            "condition",
                            "service_(started|healthy|completed_successfully)",
                            "service_started, service_healthy or service_completed_successfully");
        }
        dependencies.useAll();
        return dependencies.keys().stream()
                .map(processes::get)
                .filter(Objects::nonNull)
                .map(process -> process.name)
                .toList();
    }

    /** @param condition empty for any */
    private boolean condition(Collection<String> dependents, String name, String condition) {
        return dependents.stream()
                .map(dependent -> services.table(dependent).peek("depends_on"))
                .anyMatch(all -> all instanceof Map<?, ?> map
                        && map.containsKey(name)
                        && (condition.isEmpty()
                                || map.get(name) instanceof Map<?, ?> link && condition.equals(link.get("condition"))));
    }

    private boolean runsOnce(String name) {
        return condition(services.keys(), name, "service_completed_successfully");
    }

    private void restart(String name, Section service, ProcessDraft process) {
        Section swarm = service.table("deploy").table("restart_policy");
        String plain = service.matching(
                        "restart",
                        "|no|false|always|unless-stopped|on-failure(:\\d+)?",
                        "no, always, unless-stopped or on-failure[:N]")
                .orElse("");
        String policy = swarm.matching("condition", "none|any|on-failure", "none, any or on-failure")
                .map(condition -> condition.equals("any")
                        ? "always"
                        : condition + ":" + swarm.text("max_attempts").orElse(""))
                .orElse(plain);
        if (runsOnce(name)) {
            process.restart.set("policy", "never");
        } else if (policy.startsWith("on-failure")) {
            process.restart
                    .set("policy", "on-failure")
                    .set(
                            "max_retries",
                            Values.integer(1, 100)
                                    .apply(policy.replaceFirst("on-failure:?", ""))
                                    .orElse(100));
        } else if (policy.equals("always") || policy.equals("unless-stopped")) {
            process.restart.set("policy", "always");
        } else if (!policy.isEmpty() && !condition(processes.keySet(), name, "")) {
            process.restart.set("policy", "never");
        } else if (process.ports.isEmpty()) {
            // It may be a job that exits. With never, its dependents would wait for that exit.
            process.restart.set("policy", "on-failure");
        }
    }

    private void ports(String name, Section service, ProcessDraft process, ImageFacts image) {
        ComposePorts.web(service).ifPresent(web -> process.ports.add(web.port()));
        for (Object entry : service.items("ports")) {
            if (ComposePorts.parse(service.path("ports"), entry).isEmpty()) {
                out.lose(
                        service.path("ports") + ":" + entry,
                        "it is not published, because it has an unset variable or more than " + ComposePorts.MAX_RANGE
                                + " ports");
            }
        }
        Stream.of("ports", "expose")
                .flatMap(key -> ComposePorts.all(service, key).stream())
                .forEach(port -> (port.udp() ? process.udpPorts : process.ports).add(port.port()));
        // With another command, an image is often a worker that does not open the ports of EXPOSE.
        boolean ownCommand = service.peek("command") != null || service.peek("entrypoint") != null;
        // A service that only lends its settings to others through a YAML anchor exits immediately.
        boolean template = process.image == null
                && process.build == null
                && services.table(processes.firstEntry().getKey()).peek("command") != null
                && Stream.of("restart", "healthcheck").allMatch(key -> service.peek(key) == null)
                && !condition(processes.keySet(), name, "");
        boolean listens = !(ownCommand || template)
                || ComposePorts.isBacking(service)
                || condition(processes.keySet(), name, "service_healthy");
        if (process.ports.isEmpty() && process.udpPorts.isEmpty() && listens && !runsOnce(name)) {
            image.ports().stream().filter(port -> port != 443).findFirst().ifPresent(process.ports::add);
            if (!ComposePorts.isBacking(service)) {
                ComposePorts.likelyHttp(image.ports()).ifPresent(port -> process.ports.addFirst(port));
            }
            process.ports.addAll(image.ports());
        } else if (!ownCommand
                && service.peek("expose") == null
                && !ComposePorts.isBacking(service)
                && !process.ports.isEmpty()
                && process.ports.stream().allMatch(ComposePorts::isOptional)) {
            ComposePorts.likelyHttp(image.ports()).ifPresent(process.ports::addFirst);
        }
    }

    private void reportRest() {
        root.use("version", "name");
        Section volumes = root.table("volumes");
        for (String name : volumes.keys()) {
            volumes.table(name).use("name");
            ComposeLosses.review(volumes.table(name), out);
        }
        ComposeLosses.report(root, out);
    }
}
