package dev.vt.distribution.command;

import dev.vt.identity.ServerAddress;
import dev.vt.kernel.RegionName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import picocli.CommandLine.Option;

/** The flags that {@code vt agent enroll} and {@code vt edge enroll} share. */
final class EnrollFlags {
    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            required = true,
            description = "Directory in which to store this machine's key and certificate.")
    Path dataDir = Path.of("");

    @Option(names = "--server", paramLabel = "HOST:PORT", required = true, description = "gRPC address of one server.")
    List<ServerAddress> servers = new ArrayList<>();

    @Option(
            names = "--ca-file",
            paramLabel = "FILE",
            required = true,
            description = "Cluster CA certificate (ca.pem in a server's data directory), or the sha256:... fingerprint"
                    + " that 'vt nodes tokens create' prints.")
    String ca = "";

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            required = true,
            description = "File that contains the enrollment token. Tokens are never accepted as arguments.")
    Path tokenFile = Path.of("");

    @Option(
            names = "--name",
            paramLabel = "NAME",
            required = true,
            description = "Name of this machine in the cluster.")
    String name = "";

    @Option(
            names = "--region",
            paramLabel = "NAME",
            description = "Region of this machine, such as fra. To change it later, use 'vt regions assign'.")
    String region = "";

    void validate(Collection<String> problems) {
        if (!RegionName.isValidOrEmpty(region)) {
            problems.add("--region " + RegionName.RULE);
        }
    }
}
