package dev.vt.cli.launch.convert;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reports the keys of a Compose file that are not converted. A key that is not known to be harmless is a loss. */
final class ComposeLosses {
    private ComposeLosses() {}

    /** Handles the keys of a service or volume whose effect depends on their value. */
    static void review(Section table, Conversion out) {
        Map.of(
                        "driver", "local",
                        "external", "false",
                        "privileged", "false",
                        "read_only", "false",
                        "network_mode", "bridge",
                        "extra_hosts", "[host.docker.internal:host-gateway]")
                .forEach((key, neutral) -> {
                    if (neutral.equals(String.valueOf(table.peek(key)))) {
                        table.use(key);
                    }
                });
        if (String.valueOf(table.peek("cap_add")).matches(".*(SYS_MODULE|NET_ADMIN).*")) {
            table.use("cap_add");
            out.lose(table.path("cap_add"), "the kernel of the VM may lack the modules for a VPN or firewall");
        }
    }

    static void report(Section root, Conversion out) {
        root.forEachUnused((path, withheld) -> {
            String key = path.replaceFirst("^(services|volumes)\\.[^.]+\\.", "");
            if (harmless(key) instanceof String reason) {
                out.harmless(path, reason);
            } else if (notable(key) instanceof String reason) {
                out.skip(path, reason);
            } else {
                out.lose(
                        path,
                        withheld.map(value -> "it has no effect, because " + value.reason())
                                .orElse(loss(key)));
            }
        });
    }

    private static @Nullable String harmless(String key) {
        return switch (key) {
            case "cap_add", "cap_drop", "security_opt", "userns_mode", "cgroup", "cgroup_parent", "pids_limit" ->
                "the process runs in its own VM, with the privileges of its user";
            case "ulimits",
                    "shm_size",
                    "mem_reservation",
                    "memswap_limit",
                    "mem_swappiness",
                    "cpu_shares",
                    "cpuset",
                    "oom_score_adj",
                    "oom_kill_disable",
                    "deploy.resources.limits.pids",
                    "deploy.resources.reservations.memory",
                    "deploy.resources.reservations.cpus" -> "the process gets the defaults of its VM";
            case "tmpfs" -> "these paths are on the scratch disk, not in memory";
            case "labels", "annotations", "deploy.labels", "build.labels" -> "only the routers of Traefik are read";
            case "logging", "attach" -> "the output goes to vt logs";
            case "init" -> "the init of the VM reaps processes and forwards signals";
            case "platform", "build.platforms" -> "the image must exist for the architecture of a node";
            case "pull_policy" -> "each deploy resolves the tag again";
            case "develop" -> "a change of the code needs vt deploy";
            case "deploy.mode",
                    "deploy.placement",
                    "deploy.update_config",
                    "deploy.rollback_config",
                    "deploy.restart_policy.delay",
                    "deploy.restart_policy.window",
                    "build.cache_from",
                    "build.cache_to",
                    "build.tags",
                    "domainname" -> "the defaults of vt apply";
            default -> null;
        };
    }

    private static @Nullable String notable(String key) {
        return switch (key) {
            case "read_only" -> "the root file system is writable, and is reset at each restart";
            case "tty", "stdin_open" -> "the process has no terminal and no input";
            case "dns", "dns_search", "dns_opt" -> "the process resolves names through vt only";
            case "sysctls" -> "the process gets the defaults of its VM; set them in a prestart command";
            default -> null;
        };
    }

    private static String loss(String key) {
        return switch (key) {
            case "network_mode", "pid", "ipc", "uts" ->
                "each instance is a VM of its own, and shares no namespace with the host or another process";
            case "privileged", "devices", "gpus", "runtime", "deploy.resources.reservations.devices" ->
                "the process has no device of the host";
            case "extra_hosts", "external_links" -> "these names do not resolve";
            case "external", "driver", "driver_opts" -> "a new, empty volume on a node takes the place of this storage";
            case "stop_signal" -> "only TERM, INT, QUIT and HUP can be set, so the signal of the image applies";
            case "include" -> "the services of these files are missing";
            case "extends" -> "a file in another directory is not read, so the settings from it are missing";
            default -> "vt does not know this key or this form of it, so it has no effect";
        };
    }
}
