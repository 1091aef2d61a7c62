package dev.vt.cli.launch.convert;

import dev.vt.cli.core.Names;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.launch.convert.ComposePorts.Published;
import dev.vt.images.ImageHealthCheck;
import java.io.IOException;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts a Compose file to one app. The main service gives the app its image, and every service becomes a process. */
final class ComposeConverter {
    private final SourceFile.Options options;
    private final String file;
    private final Conversion out;
    private final ComposeProject project;
    private final Section root;
    private final Section services;
    private final ComposeEnvironment environment;

    /** The services that become processes, the main one first. */
    private final SequencedMap<String, ProcessDraft> processes = new LinkedHashMap<>();

    private final List<String> unlimited = new ArrayList<>();
    private @Nullable ComposeDatabase database;

    private ComposeConverter(Path source, String file, SourceFile.Options options) throws IOException {
        this.options = options;
        this.file = file;
        this.out = new Conversion();
        this.project = new ComposeProject(source, file, out);
        this.root = project.read();
        this.services = root.table("services");
        this.environment = new ComposeEnvironment(project, root.table("secrets"), out);
    }

    static Conversion convert(Path source, String file, SourceFile.Options options) throws IOException {
        return new ComposeConverter(source, file, options).convert();
    }

    private Conversion convert() throws IOException {
        Optional<String> projectName = Optional.ofNullable(project.variables().get("COMPOSE_PROJECT_NAME"));
        out.appName = Optional.ofNullable(options.service())
                .or(() -> projectName)
                .or(() -> root.text("name"))
                .flatMap(Values::name)
                .orElse(null);
        select();
        ComposeVolumes volumes = new ComposeVolumes(project, out);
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
            settings(entry.getKey(), service, process);
            ImageFacts image = options.images().of(process.image == null ? out.image : process.image);
            ports(entry.getKey(), service, process, image);
            List<String> mounted = volumes.convert(service, process);
            if (!runsOnce(entry.getKey())) {
                Optional.ofNullable(image.healthCheck()).ifPresent(check -> imageChecks.put(entry.getKey(), check));
                out.mountImageVolumes(
                        process,
                        service.path("image"),
                        image.volumes().stream()
                                .filter(path -> !mounted.contains(path))
                                .toList());
            }
            restart(entry.getKey(), service, process);
        }
        ComposeRestrictions.findLost(root, processes.keySet(), out);
        route();
        Map<String, String> variables = project.variables();
        processes.forEach((name, process) -> ComposeHealth.convert(
                services.table(name),
                imageChecks.get(name),
                condition(processes.keySet(), name, "service_healthy"),
                process,
                new Substitutions(out, process, variables),
                out));
        processes.forEach(this::reportDifferences);
        reportRest();
        return out;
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
        build(first);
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
            } else if (service.peek("build") != null) {
                leaveOut(
                        name,
                        "it does not run, because an app has one Dockerfile. Push its image, replace build with image, and launch again");
            } else {
                ProcessDraft process = out.addProcess(name);
                process.image = image(service);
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
        if (service.peek("build") != null) {
            return null;
        }
        return switch (service.peek("image")) {
            case String reference -> reference;
            case Withheld withheld ->
                throw SourceFile.invalid(file + ": " + service.path("image") + ": " + withheld.reason());
            case null, default -> throw SourceFile.invalid(file + ": " + service.path("image") + " is missing");
        };
    }

    private void build(Section service) {
        if (service.peek("build") == null) {
            return;
        }
        Section build = service.table("build");
        String context = build.text("context").orElse(".");
        if (context.matches("(?s)([a-z]+://|git@).*")) {
            out.skip(
                    build.path("context"),
                    "only a local directory can be built; clone it, and set image.build.context");
            context = ".";
        }
        Path directory = options.directory().toAbsolutePath().normalize();
        BuildSettings.convert(
                out, build, directory.relativize(project.path(context)).toString(), "target");
    }

    private void settings(String name, Section service, ProcessDraft process) throws IOException {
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
        // A limit of 0 is no limit.
        limits.keys().stream().filter(key -> "0".equals(limits.peek(key))).forEach(limits::use);
        process.replicas = deploy.scalar("replicas", Values.integer(0, 100))
                .or(() -> service.scalar("scale", Values.integer(0, 100)))
                .orElse(1);
        Optional<String> memory = Stream.of(
                        limits.scalar("memory", Values.size("")), service.scalar("mem_limit", Values.size("")))
                .flatMap(Optional::stream)
                .findFirst();
        if (memory.isEmpty()) {
            unlimited.add(name);
        }
        process.resources
                .set("memory", memory)
                .set("cpu", service.scalar("cpus", Values::cores))
                .set("cpu", limits.scalar("cpus", Values::cores));
        process.stop
                .set("signal", service.scalar("stop_signal", Values::signal))
                .set("grace_seconds", service.scalar("stop_grace_period", Values.seconds("s", 0, 300)));
    }

    private List<String> dependencies(Section service) {
        Section dependencies = service.table("depends_on");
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
        String policy = service.text("restart").orElse("");
        if (runsOnce(name)) {
            process.restart.set("policy", "never");
        } else if (policy.startsWith("on-failure")) {
            process.restart
                    .set("policy", "on-failure")
                    .set("max_retries", Values.integer(0, 100).apply(policy.replaceFirst("on-failure:?", "")));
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
            ComposePorts.parse(entry)
                    .ifPresentOrElse(
                            published -> process.ports.add(published.port()),
                            () -> out.skip(
                                    service.path("ports"),
                                    entry instanceof Withheld withheld
                                            ? "a port is not published, because " + withheld.reason()
                                            : entry + " is not published: it is not a single TCP port"));
        }
        service.items("expose")
                .forEach(entry -> ComposePorts.parse(entry).ifPresent(exposed -> process.ports.add(exposed.port())));
        // With another command, an image is often a worker that does not open the ports of EXPOSE.
        boolean ownCommand = service.peek("command") != null || service.peek("entrypoint") != null;
        boolean listens = !ownCommand
                || ComposePorts.isBacking(service)
                || condition(processes.keySet(), name, "service_healthy");
        if (process.ports.isEmpty() && listens && !runsOnce(name)) {
            image.ports().stream().filter(port -> port != 443).findFirst().ifPresent(process.ports::add);
            if (!ComposePorts.isBacking(service)) {
                ComposePorts.likelyHttp(image.ports()).ifPresent(port -> process.ports.addFirst(port));
            }
            process.ports.addAll(image.ports());
        }
    }

    /** Routes the hostname to the best published port or, in a file that was written for a proxy, to an exposed port of the main service. */
    private void route() {
        Map.Entry<String, ProcessDraft> main = processes.firstEntry();
        Optional<ProcessDraft> proxied = processes.entrySet().stream()
                .filter(entry -> ComposePorts.isBehindTraefik(services.table(entry.getKey()))
                        && ComposePorts.likelyHttp(entry.getValue().ports).isPresent())
                .map(Map.Entry::getValue)
                .findFirst();
        List<Map.Entry<ProcessDraft, Published>> published = processes.entrySet().stream()
                .flatMap(entry ->
                        ComposePorts.web(services.table(entry.getKey()))
                                .map(web -> Map.entry(entry.getValue(), web))
                                .stream())
                .toList();
        if (options.port() != null) {
            int port = options.port();
            out.serveHttp(
                    processes.values().stream()
                            .filter(process -> process.ports.contains(port))
                            .findFirst()
                            .orElse(main.getValue()),
                    port);

        } else if (proxied.isPresent()) {
            out.serveHttp(
                    proxied.get(), ComposePorts.likelyHttp(proxied.get().ports).orElseThrow());
        } else if (!published.isEmpty()) {
            published.stream()
                    .filter(entry -> !entry.getValue().isPrivate())
                    .min(Comparator.comparingInt(entry -> entry.getValue().rank()))
                    .ifPresent(entry ->
                            out.serveHttp(entry.getKey(), entry.getValue().port()));
        } else if (!ComposePorts.isBacking(services.table(main.getKey()))) {
            ComposePorts.likelyHttp(main.getValue().ports).ifPresent(port -> out.serveHttp(main.getValue(), port));
        }
        if (!out.servesHttp()) {
            out.skip(
                    "services",
                    "the app has no route, because no HTTP port is published on a public address; to choose one, delete vt.toml and launch with --port");
        } else if (options.port() == null && !out.lostRestrictions.isEmpty()) {
            out.withdrawHttpRoute();
            out.skip(
                    "services",
                    "the app has no route, because these settings may restrict access and were not carried over: "
                            + String.join(", ", out.lostRestrictions)
                            + "; delete vt.toml, then correct them and launch again, or launch with --port to publish the app without them");
        }
    }

    private void reportDifferences(String name, ProcessDraft process) {
        if (database != null) {
            database.reportOtherUses(services.path(name), process);
        }
        Section service = services.table(name);
        service.items("ports").stream()
                .flatMap(entry -> ComposePorts.parse(entry).stream())
                .map(Published::port)
                .distinct()
                .filter(port -> !out.isRouted(process, port))
                .forEach(port -> out.skip(
                        service.path("ports"),
                        "only the app's processes reach port " + port + "; add a route if it must be public"));
        service.use("container_name");
        Stream.of(name, Objects.toString(service.peek("container_name"), name))
                .distinct()
                .filter(alias -> !alias.equalsIgnoreCase(process.name)
                        && (environment.mentions(alias) || alias.equals(name) && !process.ports.isEmpty()))
                .forEach(alias -> out.skip(
                        services.path(name),
                        "the name " + alias + " does not resolve; use " + process.name
                                + " in variables, secrets and files"));
    }

    private void reportRest() {
        if (!unlimited.isEmpty()) {
            out.skip(
                    "services",
                    "a process needs a memory limit, and is killed above it; 512Mi was chosen for "
                            + String.join(", ", unlimited));
        }
        root.use("version", "name");
        Stream.concat(Stream.of(root), processes.keySet().stream().map(services::table))
                .forEach(section -> section.keys().stream()
                        .filter(key -> key.startsWith("x-"))
                        .forEach(section::use));
        Section volumes = root.table("volumes");
        for (String name : volumes.keys()) {
            // The options of a volume, such as its driver, remain unused.
            volumes.table(name).use("name");
            volumes.use(name);
        }
        out.skipUnused(root, ComposeLosses::consequence);
    }
}
