package dev.vt.distribution.command;

import dev.vt.edge.EdgeCommands;
import dev.vt.edge.EdgeOptions;
import dev.vt.identity.ServerAddress;
import dev.vt.kernel.AddressBlock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command line of {@code vt edge}. */
@Command(
        name = "edge",
        description = "Run an edge, which accepts client connections and forwards them to instances. For HTTP routes it"
                + " terminates TLS in a child process.",
        subcommands = {EdgeRole.Enroll.class, EdgeRole.Run.class, EdgeRole.Status.class})
public final class EdgeRole {
    @Command(
            name = "enroll",
            description = {
                "Join this edge to a cluster.",
                "Run it once, with a token from 'vt nodes tokens create --kind edge'."
            })
    static final class Enroll implements RoleCommand {
        @Mixin
        EnrollFlags flags = new EnrollFlags();

        @Option(
                names = "--address",
                paramLabel = "ADDRESS",
                description = "Address at which clients reach this edge. Repeatable.")
        List<String> addresses = new ArrayList<>();

        @Override
        public void validate(Collection<String> problems) {
            flags.validate(problems);
        }

        @Override
        public int run() {
            return EdgeCommands.enroll(
                    flags.dataDir,
                    flags.servers.getFirst(),
                    flags.ca,
                    flags.tokenFile,
                    flags.name,
                    flags.region,
                    addresses);
        }
    }

    @Command(name = "run", description = "Serve the cluster's routes until stopped.")
    static final class Run implements RoleCommand {
        @Mixin
        ConfigFile config = new ConfigFile();

        @Option(
                names = "--data-dir",
                paramLabel = "DIR",
                required = true,
                description = "Directory with the edge's identity, routing tables and logs. If it is lost, the edge"
                        + " must enroll again.")
        Path dataDir = Path.of("");

        @Option(
                names = "--server",
                paramLabel = "HOST:PORT",
                required = true,
                description = "gRPC address of a server. Repeat it for each server.")
        List<ServerAddress> servers = new ArrayList<>();

        @Option(
                names = "--listen-address",
                paramLabel = "ADDRESS",
                description = "IP address to listen on. HTTP routes are also served over IPv4. Default: all addresses.")
        InetAddress listenAddress = InetAddress.ofLiteral("::");

        @Option(
                names = "--admin-listen",
                paramLabel = "ADDRESS:PORT",
                description = "Address for status, health checks and metrics. Default: a free port on 127.0.0.1.")
        InetSocketAddress adminAddress = new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);

        @Option(
                names = "--accept-proxy-from",
                paramLabel = "CIDR",
                converter = AddressBlockConverter.class,
                description = "Address or CIDR block of trusted proxies, whose connections start with a PROXY v2"
                        + " header. Repeatable.")
        List<AddressBlock> trustedProxies = new ArrayList<>();

        @Option(
                names = "--probe",
                description = "Probe backends every 5 seconds at all times, not only while no server is reachable.")
        boolean probe;

        @Option(
                names = "--unready-seconds",
                paramLabel = "N",
                description = "Seconds to report not ready before draining. Default: 5.")
        Duration unreadyTime = Duration.ofSeconds(5);

        @Option(
                names = "--drain-seconds",
                paramLabel = "N",
                description = "Seconds that open connections may continue during a drain; at most 5 when the edge stops"
                        + " without a successor. Default: the cluster setting.")
        @Nullable
        Duration drainTime;

        @Option(names = "--no-client-limits", description = "Do not limit connections per client.")
        boolean noClientLimits;

        @Option(names = "--no-access-log", description = "Do not log connections and requests.")
        boolean noAccessLog;

        @Option(names = "--cut-addresses", description = "Log only the /48 or /24 prefix of each client address.")
        boolean truncateAddresses;

        @Option(
                names = "--pid-file",
                paramLabel = "FILE",
                description =
                        "Write the process id to this file. If it names a running edge, take over that edge's ports"
                                + " without losing a connection, and stop it.")
        @Nullable
        Path pidFile;

        @Option(
                names = "--acme-challenge-dir",
                paramLabel = "DIR",
                description = "Serve the files in this directory as ACME challenges, for a server on this host.")
        @Nullable
        Path challengeDir;

        EdgeOptions options() {
            return new EdgeOptions(
                    dataDir,
                    servers,
                    listenAddress,
                    adminAddress,
                    unreadyTime,
                    Optional.ofNullable(drainTime),
                    !noClientLimits,
                    !noAccessLog,
                    truncateAddresses,
                    trustedProxies,
                    probe,
                    Optional.ofNullable(pidFile),
                    Optional.ofNullable(challengeDir));
        }

        @Override
        public int run() {
            HeapTrimmer.start();
            return EdgeCommands.run(options());
        }
    }

    @Command(name = "status", description = "Show the status of the edge that is running on this machine.")
    static final class Status implements RoleCommand {
        @Option(names = "--data-dir", paramLabel = "DIR", required = true, description = "Data directory of the edge.")
        Path dataDir = Path.of("");

        @Override
        public int run() {
            return EdgeCommands.status(dataDir);
        }
    }

    static final class AddressBlockConverter implements ITypeConverter<AddressBlock> {
        @Override
        public AddressBlock convert(String text) {
            return Converters.convert(text, AddressBlock::parse, "ADDRESS or ADDRESS/BITS");
        }
    }
}
