package dev.vt.distribution;

import dev.vt.distribution.command.RoleCommand;
import java.nio.file.Path;
import java.util.Collection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line of {@code vt dev}. */
@Command(
        name = "dev",
        description =
                "Run a server, an agent and an edge on this machine for development, until stopped. VMs keep running"
                        + " when it exits.")
final class DevRole implements RoleCommand {
    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            required = true,
            description = "Directory for the data of all three roles.")
    Path dataDir = Path.of("");

    @Option(
            names = "--kernel-bundle",
            paramLabel = "DIR",
            required = true,
            description = "Directory with the guest kernel and init. './dev build' creates one.")
    Path kernelBundle = Path.of("");

    @Option(
            names = "--run-dir",
            paramLabel = "DIR",
            description = "Directory for sockets and secret files. Default: /run/vt-dev.")
    Path runDir = Path.of("/run/vt-dev");

    @Option(names = "--http-port", paramLabel = "PORT", description = "Port of the API, on 127.0.0.1. Default: 8440.")
    int httpPort = 8440;

    @Option(
            names = "--grpc-port",
            paramLabel = "PORT",
            description = "Port for the agent and the edge, on ::1. Default: 8441.")
    int grpcPort = 8441;

    @Option(
            names = "--driver",
            paramLabel = "NAME",
            description =
                    "qemu (default) runs each instance in a microVM, container starts faster with weaker isolation,"
                            + " and sim runs nothing.")
    String driver = "qemu";

    @Option(
            names = "--edge-address",
            paramLabel = "ADDRESS",
            description = "IP address that the edge listens on. Default: ::1.")
    String edgeAddress = "::1";

    @Option(
            names = "--servers",
            paramLabel = "N",
            description = "Number of servers: 1 (default), or 3 to survive the loss of one. Each server's ports are 10"
                    + " higher than the previous one's. The number cannot be changed for an existing data directory.")
    int servers = 1;

    @Override
    public void validate(Collection<String> problems) {
        validatePort("--http-port", httpPort, problems);
        validatePort("--grpc-port", grpcPort, problems);
        if (servers != 1 && servers != 3) {
            problems.add("--servers: expected 1 or 3");
        }
    }

    private static void validatePort(String flag, int port, Collection<String> problems) {
        if (port < 1 || port > 65535) {
            problems.add(flag + ": expected a port from 1 to 65535");
        }
    }

    @Override
    public int run() {
        return DevSupervisor.run(new DevOptions(
                dataDir.toAbsolutePath(),
                runDir.toAbsolutePath(),
                httpPort,
                grpcPort,
                driver,
                kernelBundle.toAbsolutePath(),
                edgeAddress,
                servers));
    }
}
