package dev.vt.cli.launch.convert;

/** Explains what follows from a key of a Compose file that is not converted. */
final class ComposeLosses {
    private ComposeLosses() {}

    static String consequence(String path) {
        return switch (path.replaceFirst("^services\\.[^.]+\\.", "")) {
            case "networks" -> "all processes share one network, and find each other only by their process names";
            case "links", "hostname", "domainname" -> "other processes find a process only by its process name";
            case "network_mode", "pid", "ipc", "volumes_from" ->
                "each instance is a VM of its own, and shares nothing with the host or another process";
            case "privileged", "cap_add", "cap_drop", "security_opt", "read_only" ->
                "the process runs in its own VM, with a writable root and the privileges of its user";
            case "devices", "gpus", "runtime" -> "the process has no device of the host";
            case "extra_hosts", "dns", "dns_search" ->
                "the process resolves names through vt only, so these names may be unknown";
            case "sysctls", "ulimits", "shm_size" -> "the process gets the defaults of its VM";
            case "tmpfs" -> "these paths are on the scratch disk, not in memory";
            case "labels", "annotations" ->
                "nothing reads labels, so the rules of a proxy such as Traefik have no effect";
            case "logging" -> "the output goes to vt logs";
            case "tty", "stdin_open" -> "the process has no terminal and no input";
            case "init" -> "the init of the VM reaps processes and forwards signals";
            case "platform" -> "the image must exist for the architecture of a node";
            case "pull_policy" -> "each deploy resolves the tag again";
            case "configs" -> "the files are missing; add them to vt.toml under files";
            case "include" -> "the services of these files are missing";
            case "extends" -> "a file in another directory is not read, so the settings from it are missing";
            case "develop" -> "a change of the code needs vt deploy";
            default -> "vt.toml has no equivalent, so it has no effect";
        };
    }
}
