package dev.vt.distribution.setup;

import java.nio.file.Path;
import java.util.Locale;

/** The roles that the package runs under systemd, and where their files are. */
enum Service {
    SERVER,
    AGENT,
    EDGE;

    static final Path CONFIG_DIR = Path.of("/etc/vt");
    static final Path RUN_DIR = Path.of("/run/vt");
    static final Path CHALLENGE_DIR = Path.of("/run/vt-acme");
    static final Path KERNEL_BUNDLE = Path.of("/var/lib/vt/kernels/current");
    static final int API_PORT = 8440;
    static final int GRPC_PORT = 8441;
    static final int RAFT_PORT = 8442;

    String role() {
        return name().toLowerCase(Locale.ROOT);
    }

    String unit() {
        return "vt-" + role();
    }

    /** The user, and the group of the same name. */
    String user() {
        return this == AGENT ? "root" : unit();
    }

    Path configFile() {
        return CONFIG_DIR.resolve(role() + ".toml");
    }

    Path dataDir() {
        return Path.of("/var/lib/vt", role());
    }

    String logCommand() {
        return "sudo journalctl -u " + unit() + " -n 50";
    }
}
