package dev.vt.simulation.team.api;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;

/**
 * The choices in a release. Its processes are {@code web}, optionally {@code worker}, and optionally {@code store}, which
 * has a volume and receives only {@link #STORE_SECRET}.
 */
public record AppSpec(int image, Set<Option> options) {
    public static final String STORE_SECRET = "STORE_PASSWORD";

    public static final AppSpec FIRST = new AppSpec(1, Set.of(Option.WORKER));

    public enum Option {
        ROUTE,
        SECOND_ROUTE,
        WEB_VARIABLE,
        WORKER,
        WORKER_MEMORY,
        STORE,
        AUTOSCALE,
        RELEASE_COMMAND,
        AUTO_ROLLBACK,
        SCHEDULE,
        CRASH
    }

    public boolean has(Option option) {
        return options.contains(option);
    }

    /** Returns the next version, which has one edit and fixes a crash. */
    public AppSpec edited(Random random) {
        Set<Option> next = new TreeSet<>(options);
        next.remove(Option.CRASH);
        int choice = random.nextInt(Option.values().length + 2);
        if (choice >= Option.values().length) {
            return new AppSpec(image + 1, next);
        }
        Option option = Option.values()[choice];
        if (!next.remove(option)) {
            next.add(option);
        }
        return new AppSpec(image, next);
    }

    /** Returns what the instances of a process run with. They must keep running while it is unchanged. */
    public List<Object> inputsOf(String process) {
        return switch (process) {
            case "web" -> List.of(image, has(Option.WEB_VARIABLE), has(Option.CRASH));
            case "worker" -> List.of(image, has(Option.WORKER), has(Option.WORKER_MEMORY));
            default -> List.of(image, has(Option.STORE));
        };
    }

    /** @param host a DNS label that only this app uses */
    public String manifest(String host) {
        String route = "{ kind = 'http', hostname = '%s.localhost', process = 'web', port = 8080 },";
        return String.join(
                "\n",
                "schema_version = 'v1'",
                "environments.prod.routes = [" + when(Option.ROUTE, route.formatted(host))
                        + when(Option.SECOND_ROUTE, route.formatted("www." + host)) + "]",
                when(Option.STORE, "volumes = [{ name = 'data', size = '1Gi', backup_enabled = false }]"),
                "deploy.auto_rollback = " + has(Option.AUTO_ROLLBACK),
                when(Option.RELEASE_COMMAND, "deploy.release_command = ['exit', '0']"),
                process("web", 64),
                "ports = [{ internal = 8080 }]",
                "health.port = 8080",
                when(Option.WEB_VARIABLE, "vars.COLOUR = 'blue'"),
                when(
                        Option.CRASH,
                        "command = ['exit', '1']\ndeploy = { startup_timeout_seconds = 10, progress_timeout_seconds = 30 }"),
                when(Option.AUTOSCALE, "scaling = { max = 3, target_cpu_percent = 50, down_after_seconds = 30 }"),
                when(Option.WORKER, process("worker", has(Option.WORKER_MEMORY) ? 96 : 64)),
                when(
                        Option.STORE,
                        process("store", 64) + "mounts = [{ volume = 'data', path = '/data' }]\nsecrets.only = ['"
                                + STORE_SECRET + "']"),
                when(Option.SCHEDULE, process("report", 64) + "schedule = '0 * * * *'\ncommand = ['exit', '0']"));
    }

    private static String process(String name, int megabytes) {
        return "[processes.%s]\nresources = { memory = '%dMi', cpu = 0.1, disk = '1Gi' }\n".formatted(name, megabytes);
    }

    private String when(Option option, String text) {
        return has(option) ? text : "";
    }
}
