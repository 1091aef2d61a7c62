package dev.vt.cli.launch.convert;

import dev.vt.manifest.ReleaseCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts a {@code fly.toml}. */
final class FlyConverter {
    private static final int DEFAULT_PORT = 8080;
    private static final int DEFAULT_INTERVAL_SECONDS = 10;

    private final Section root;
    private final Conversion out = new Conversion();
    private final Map<String, ProcessDraft> groups = new LinkedHashMap<>();

    private FlyConverter(Section root) {
        this.root = root;
    }

    static Conversion convert(Section root) {
        return new FlyConverter(root).run();
    }

    private Conversion run() {
        out.appName = root.scalar("app", Values::name).orElse(null);
        Section build = root.table("build");
        out.image = build.text("image").orElse(null);
        if (out.image == null) {
            out.build = BuildSettings.convert(out, build, "", "build-target");
        }
        Section env = root.table("env");
        for (String name : env.keys()) {
            env.text(name).ifPresent(value -> out.variable(out.vars, env.path(name), name, value));
        }
        processes();
        root.tables("vm").forEach(this::machine);
        root.tables("restart").forEach(this::restart);
        root.tables("http_service").forEach(this::httpService);
        root.tables("services").forEach(this::service);
        root.tables("mounts").forEach(this::mount);
        Section deploy = root.table("deploy");
        List<String> names = out.processes.stream().map(process -> process.name).toList();
        ProcessDraft releasing = out.processes.get(names.indexOf(ReleaseCommand.defaultProcess(names)));
        out.deploy.set(
                "release_command", new Substitutions(out, releasing, Map.of()).command(deploy, "release_command"));
        if (deploy.peek("release_command") != null) {
            out.deploy.set(
                    "release_timeout_seconds",
                    deploy.scalar("release_command_timeout", Values.seconds("s", 1, 86_400)));
        }
        if ("rolling".equals(deploy.peek("strategy"))) {
            deploy.use("strategy");
        }
        out.skipUnused(root, _ -> "vt.toml has no equivalent");
        out.skip("secrets", "they are not part of fly.toml; set any that the app needs with vt secrets set");
        return out;
    }

    /** Without a {@code [processes]} table there is one group, named {@code app}. */
    private void processes() {
        Section table = root.table("processes");
        for (String group : table.keys()) {
            Values.name(group).ifPresent(name -> {
                ProcessDraft process = new ProcessDraft(name);
                process.settings.set("args", new Substitutions(out, process, Map.of()).command(table, group));
                groups.put(group, process);
            });
        }
        if (groups.isEmpty()) {
            groups.put("app", new ProcessDraft("web"));
        }
        for (ProcessDraft process : groups.values()) {
            process.stop
                    .set("signal", root.scalar("kill_signal", Values::signal))
                    .set("grace_seconds", root.scalar("kill_timeout", Values.seconds("s", 0, 300)));
            out.processes.add(process);
        }
    }

    /** Returns the groups that a section names, or all of them. */
    private List<ProcessDraft> groupsOf(Section section) {
        List<String> named = section.texts("processes");
        return groups.entrySet().stream()
                .filter(group -> named.isEmpty() || named.contains(group.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** A route or a volume belongs to one process. */
    private Optional<ProcessDraft> groupOf(Section section) {
        List<ProcessDraft> all = groupsOf(section);
        if (all.size() != 1) {
            out.skip(
                    section.path("processes"),
                    all.isEmpty() ? "no such process" : "applied only to " + all.getFirst().name);
        }
        return all.stream().findFirst();
    }

    private void machine(Section vm) {
        for (ProcessDraft process : groupsOf(vm)) {
            process.resources
                    .set("memory", vm.scalar("memory_mb", Values.size("Mi")))
                    .set("memory", vm.scalar("memory", Values.size("Mi")))
                    .set(
                            "cpu",
                            vm.scalar(
                                    "size",
                                    size -> Values.cores(size.replaceFirst("^(shared-cpu|performance)-(.*)x$", "$2"))))
                    .set("cpu", vm.scalar("cpus", Values::cores));
        }
    }

    private void restart(Section restart) {
        Optional<String> policy = restart.scalar(
                "policy", text -> Optional.of(text).filter(List.of("always", "never", "on-failure")::contains));
        for (ProcessDraft process : groupsOf(restart)) {
            process.restart.set("policy", policy);
            if (policy.equals(Optional.of("on-failure"))) {
                process.restart.set("max_retries", restart.scalar("retries", Values.integer(0, 100)));
            }
        }
    }

    private void httpService(Section service) {
        groupOf(service).ifPresent(process -> {
            int port = service.scalar("internal_port", Values::port).orElse(DEFAULT_PORT);
            out.serveHttp(process, port);
            common(service, process);
            // An HTTP route always redirects to HTTPS.
            if (Boolean.TRUE.equals(service.peek("force_https"))) {
                service.use("force_https");
            }
            check(service, "checks", process, port);
        });
    }

    private void service(Section service) {
        if ("udp".equals(service.peek("protocol"))) {
            service.useAll();
            out.skip(service.path("protocol"), "UDP routes are not supported");
            return;
        }
        service.use("protocol");
        groupOf(service).ifPresent(process -> {
            int port = service.scalar("internal_port", Values::port).orElse(DEFAULT_PORT);
            process.ports.add(port);
            common(service, process);
            service.tables("ports").forEach(listener -> listener(listener, process, port));
            check(service, "http_checks", process, port);
            check(service, "tcp_checks", process, port);
        });
    }

    private void listener(Section listener, ProcessDraft process, int port) {
        List<String> handlers = listener.texts("handlers");
        Optional<Integer> listenPort = listener.scalar("port", Values::port);
        listener.use("force_https");
        if (listenPort.isEmpty()) {
            return;
        }
        if (handlers.isEmpty()) {
            out.serveTcp(process, port, listenPort.get());
        } else if (!handlers.contains("http")
                || !List.of(80, 443).contains(listenPort.get())
                || !out.serveHttp(process, port)) {
            out.skip(listener.path("port"), "port " + listenPort.get() + " is not published; add a route for it");
        }
    }

    private void common(Section service, ProcessDraft process) {
        service.scalar("min_machines_running", Values.integer(0, 100))
                .ifPresent(count -> process.replicas = Math.max(1, count));
        Object autoStop = service.peek("auto_stop_machines");
        service.use("auto_start_machines", "auto_stop_machines");
        if (autoStop != null && !autoStop.equals(false) && !autoStop.equals("off")) {
            out.skip(service.path("auto_stop_machines"), "idle instances are not stopped");
        }
    }

    /** A process has one health check, so only the first is converted. */
    private void check(Section service, String key, ProcessDraft process, int port) {
        for (Section check : service.tables(key)) {
            if (!process.health.isEmpty()) {
                check.useAll();
                out.skip(service.path(key), "a process has only one health check");
                continue;
            }
            process.health.set("port", port);
            if (!key.equals("tcp_checks")) {
                String path = check.text("path").orElse("/");
                process.health.set("type", "http").set("path", path.startsWith("/") ? path : "/" + path);
                Optional<String> _ =
                        check.scalar("method", method -> Optional.of(method).filter("get"::equalsIgnoreCase));
                Optional<String> _ = check.scalar(
                        "protocol", protocol -> Optional.of(protocol).filter("http"::equals));
            }
            int interval =
                    check.scalar("interval", Values.seconds("ms", 2, 3600)).orElse(DEFAULT_INTERVAL_SECONDS);
            process.health
                    .set("interval_seconds", interval)
                    .set("timeout_seconds", check.scalar("timeout", Values.seconds("ms", 1, interval)))
                    .set("grace_period_seconds", check.scalar("grace_period", Values.seconds("ms", 0, 3600)));
        }
    }

    private void mount(Section mount) {
        if (!(mount.peek("destination") instanceof String path)) {
            return;
        }
        mount.scalar("source", Values::name)
                .ifPresent(volume -> groupOf(mount).ifPresent(process -> {
                    mount.use("destination");
                    String size =
                            mount.scalar("initial_size", Values.size("Gi")).orElse("1Gi");
                    out.mount(process, mount.path("source"), volume, size, new TomlTable().set("path", path));
                }));
    }
}
