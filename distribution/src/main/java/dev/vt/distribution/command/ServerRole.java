package dev.vt.distribution.command;

import dev.vt.control.iam.bootstrap.RecoverOperator;
import dev.vt.control.server.launcher.ResetPasswordCommand;
import dev.vt.control.server.launcher.ServerConfig;
import dev.vt.control.server.launcher.ServerMain;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command line of {@code vt server}. */
@Command(
        name = "server",
        description = "Run and maintain a control plane server, which serves the API and stores the event log.",
        footer = "To query or remove a running server, see 'vt server status --help' and 'vt server leave --help'.",
        subcommands = {
            ServerRole.Init.class,
            ServerRole.Run.class,
            ServerRole.Join.class,
            BackupCommands.Backup.class,
            BackupCommands.Restore.class,
            ServerRole.ResetPassword.class,
            ServerRole.Recover.class,
            KeyCommands.class
        })
public final class ServerRole {
    /**
     * The flags that {@code init}, {@code run} and {@code join} share. They are passed to {@link ServerConfig} by name and as
     * text, because a server in Raft mode stores its address flags and uses them when they are omitted.
     */
    abstract static class Start implements RoleCommand {
        private final ServerConfig.Command command;

        @Spec
        @Nullable
        CommandSpec spec;

        @Option(
                names = "--data-dir",
                paramLabel = "DIR",
                required = true,
                description =
                        "Directory for the database, keys and images. Without a backup, they cannot be recovered if it is lost.")
        @Nullable
        String dataDir;

        @Option(
                names = "--listen",
                paramLabel = "HOST:PORT",
                description = "Address of the HTTP API. Default: " + ServerConfig.DEFAULT_LISTEN + ".")
        @Nullable
        String listen;

        @Option(
                names = "--grpc-listen",
                paramLabel = "HOST:PORT",
                description = "Address of the gRPC API, which agents and edges use.%nDefault: "
                        + ServerConfig.DEFAULT_GRPC_LISTEN + ".")
        @Nullable
        String grpcListen;

        @Option(
                names = "--raft-listen",
                paramLabel = "HOST:PORT",
                description = "Address for the other servers in Raft mode.%nDefault: "
                        + ServerConfig.DEFAULT_RAFT_LISTEN + ".")
        @Nullable
        String raftListen;

        @Option(
                names = "--advertise",
                paramLabel = "HOST",
                description = "Name or address at which clients, nodes and other servers reach this server. It is added"
                        + " to the TLS certificate.")
        @Nullable
        String advertise;

        @Option(names = "--dev", arity = "0", description = "Serve plain HTTP, on a loopback address only.")
        boolean dev;

        Start(ServerConfig.Command command) {
            this.command = command;
        }

        /** Returns the flags that were given, by name. */
        Map<String, String> flags() {
            Map<String, String> flags = new TreeMap<>();
            for (OptionSpec option : Objects.requireNonNull(spec).options()) {
                if (option.getValue() instanceof String value) {
                    flags.put(option.longestName(), value);
                }
            }
            if (dev) {
                flags.put("--dev", "true");
            }
            return flags;
        }

        @Override
        public void validate(Collection<String> problems) {
            RoleCommandLine.rejectRepeatedValues(Objects.requireNonNull(spec), problems);
            try {
                ServerConfig.of(command, flags());
            } catch (ServerConfig.InvalidException e) {
                problems.addAll(e.errors());
            }
        }

        @Override
        public int run() {
            HeapTrimmer.start();
            return ServerMain.run(command, flags());
        }
    }

    /** The flags of {@code init} and {@code run}, which can create a cluster. */
    abstract static class Create extends Start {
        @Option(
                names = "--mode",
                paramLabel = "MODE",
                description = "direct (default) stores the event log in PostgreSQL; raft replicates it across servers.")
        @Nullable
        String mode;

        @Option(
                names = "--postgres-url",
                paramLabel = "URL",
                description =
                        "Use this PostgreSQL database instead of the embedded one. Servers with the same master.key"
                                + " can share it: one is the leader and the others are standbys.")
        @Nullable
        String postgresUrl;

        @Option(
                names = "--overlay-prefix",
                paramLabel = "PREFIX",
                description =
                        "IPv6 prefix for nodes and instances: a /48, /56 or /64 that is local (fd00::/8) or a public"
                                + " one that you own. It cannot be changed once the cluster exists. Default: a random local /48.")
        @Nullable
        String overlayPrefix;

        @Option(
                names = "--plain-registries",
                paramLabel = "LIST",
                description = "Comma-separated image registries (HOST:PORT) to contact without TLS.")
        @Nullable
        String plainRegistries;

        @Option(
                names = "--private-registries",
                paramLabel = "LIST",
                description =
                        "Comma-separated image registries that may have private addresses, in addition to the plain"
                                + " registries and the configuration key registry.private_hosts.")
        @Nullable
        String privateRegistries;

        Create(ServerConfig.Command command) {
            super(command);
        }
    }

    @Command(name = "init", description = "Initialize a data directory and exit.")
    static final class Init extends Create {
        @Option(
                names = "--region",
                paramLabel = "NAME",
                description = "Region of this server, such as fra. To change it later, use 'vt regions assign'.")
        @Nullable
        String region;

        Init() {
            super(ServerConfig.Command.INIT);
        }
    }

    @Command(
            name = "run",
            description = {
                "Run the server until stopped, initializing a new data directory first.",
                "In Raft mode the server stores its addresses, so after a join or the first run only --data-dir is needed."
            })
    static final class Run extends Create {
        @Mixin
        ConfigFile config = new ConfigFile();

        @Option(
                names = "--domain",
                paramLabel = "NAME",
                description = "Public DNS name of the API and the console. Its certificate comes from the cluster's CA,"
                        + " unless --acme or --tls-cert is given.")
        @Nullable
        String domain;

        @Option(
                names = "--acme",
                arity = "0",
                description =
                        "Obtain and renew the domain's certificate by ACME, once the configuration key acme.email is"
                                + " set. The CA must reach this host on port 80.")
        boolean acme;

        @Option(
                names = "--acme-challenge-dir",
                paramLabel = "DIR",
                description = "Directory from which an edge on this host serves challenges, while it owns port 80.")
        @Nullable
        String challengeDir;

        @Option(
                names = "--tls-cert",
                paramLabel = "FILE",
                description =
                        "Your own certificate chain for the domain, in PEM format. Changes apply without a restart.")
        @Nullable
        String tlsCert;

        @Option(names = "--tls-key", paramLabel = "FILE", description = "Private key of that certificate.")
        @Nullable
        String tlsKey;

        @Option(
                names = "--fence-hook",
                paramLabel = "FILE",
                description = "Program that powers off a failed node, for VMs with --ha-fencing device. It receives the"
                        + " node's name and ID, and exits with 0 once the power is off.")
        @Nullable
        String fenceHook;

        Run() {
            super(ServerConfig.Command.RUN);
        }

        @Override
        Map<String, String> flags() {
            Map<String, String> flags = super.flags();
            if (acme) {
                flags.put("--acme", "true");
            }
            return flags;
        }
    }

    @Command(name = "join", description = "Add a server to a cluster in Raft mode and exit.")
    static final class Join extends Start {
        @Option(
                names = "--server",
                paramLabel = "HOST:PORT",
                required = true,
                description = "gRPC address of a server in the cluster.")
        @Nullable
        String server;

        @Option(
                names = "--token-file",
                paramLabel = "FILE",
                required = true,
                description = "File that contains an enrollment token from 'vt nodes tokens create --kind server'.")
        @Nullable
        String tokenFile;

        @Option(names = "--ca", paramLabel = "FILE", required = true, description = "The cluster's ca.pem.")
        @Nullable
        String ca;

        @Option(
                names = "--master-key",
                paramLabel = "FILE",
                required = true,
                description = "The cluster's master.key, which is copied into the data directory.")
        @Nullable
        String masterKey;

        @Option(
                names = "--name",
                paramLabel = "NAME",
                required = true,
                description = "Name of this server in the cluster.")
        @Nullable
        String name;

        @Option(
                names = "--region",
                paramLabel = "NAME",
                description = "Region of this server, such as fra. To change it later, use 'vt regions assign'.")
        @Nullable
        String region;

        // Flags of run that join accepts without effect, so that a script can pass the same flags to both.

        @Option(names = "--mode", hidden = true)
        @Nullable
        String mode;

        @Option(names = "--postgres-url", hidden = true)
        @Nullable
        String postgresUrl;

        @Option(names = "--plain-registries", hidden = true)
        @Nullable
        String plainRegistries;

        @Option(names = "--private-registries", hidden = true)
        @Nullable
        String privateRegistries;

        Join() {
            super(ServerConfig.Command.JOIN);
        }
    }

    @Command(
            name = "reset-password",
            description = {
                "Print a link that resets an operator's password and authenticator.",
                "",
                "Run it as root on any running server. The reset is recorded in the audit log."
            })
    static final class ResetPassword implements RoleCommand {
        @Parameters(paramLabel = "EMAIL", description = "Email address of the operator.")
        String email = "";

        @Option(
                names = "--data-dir",
                paramLabel = "DIR",
                description = "Data directory of the server. Default: /var/lib/vt/server.")
        Path dataDir = Path.of("/var/lib/vt/server");

        @Override
        public int run() {
            return ResetPasswordCommand.run(dataDir, email, System.out, System.err, Clock.systemUTC());
        }
    }

    @Command(
            name = "recover-operator",
            description = {
                "Create a code with which a script makes any user an operator.",
                "For a forgotten password, use 'vt server reset-password' instead.",
                "",
                "Writes a single-use code, valid for one hour, to a file that only the owner of the data directory can read,"
                        + " and prints the file's path. Send the code to the leader:",
                "",
                "  POST /v1/bootstrap {\"code\": ..., \"email\": ..., \"password\": ...}",
                "",
                "The user with that email address, who is created if necessary, becomes an operator and gets this password"
                        + " and a token. Their authenticator and console sessions are removed."
            })
    static final class Recover implements RoleCommand {
        @Option(
                names = "--data-dir",
                paramLabel = "DIR",
                required = true,
                description = "Data directory of the leader, which may be running.")
        Path dataDir = Path.of("");

        @Override
        public int run() {
            return RecoverOperator.run(dataDir, System.out, System.err, Clock.systemUTC());
        }
    }
}
