package dev.vt.distribution.setup;

import dev.vt.cli.node.JoinCommand;
import dev.vt.control.cluster.store.RaftFile;
import dev.vt.control.fleet.enrollment.MasterKeyGrants;
import dev.vt.control.server.launcher.LocalApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Implements {@code vt setup --add-servers}: switches this server to Raft mode, and creates a command for each new one. */
final class ServerInvitations {
    private final Host host;
    private final RoleSettings settings;
    private final Path dataDir;

    ServerInvitations(Host host) throws IOException, SetupException {
        this.host = host;
        this.settings = RoleSettings.of(Service.SERVER);
        this.dataDir = settings.path("data_dir", Service.SERVER.dataDir());
    }

    JoinCommands run(int count) throws IOException, InterruptedException, SetupException {
        requireSuitableServer();
        Operator operator = new Operator(ServerSettings.url(settings), dataDir.resolve("ca.pem"));
        // Before the switch, so that nothing changes if root is not signed in.
        String fingerprint = operator.fingerprint();
        if (RaftFile.load(dataDir).isEmpty()) {
            switchToRaft();
        }
        host.await(Service.SERVER, "the server to be ready", () -> LocalApi.isReady(dataDir));
        String grpc = ServerSettings.advertised(settings, "grpc_listen").toString();
        List<String> commands = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String token = operator.enrollmentToken("server");
            MasterKeyGrants.grant(dataDir, token, Clock.systemUTC().instant());
            MachineTokens tokens =
                    new MachineTokens(token, operator.enrollmentToken("node"), operator.enrollmentToken("edge"));
            commands.add(JoinCommand.of(tokens.word(), "server", grpc, fingerprint));
        }
        return new JoinCommands(commands);
    }

    private void requireSuitableServer() throws SetupException {
        if (!Files.exists(dataDir.resolve("ca.pem"))
                || Stream.of("advertise", "listen", "grpc_listen")
                        .anyMatch(key -> settings.string(key).isEmpty())) {
            throw new SetupException(
                    "this machine has no server that vt setup configured", "run the command on the first machine");
        }
        String guide = "add the servers by hand, as operations/high-availability.md in the manual describes";
        if (settings.string("postgres_url").isPresent()
                && RaftFile.load(dataDir).isEmpty()) {
            throw new SetupException("this server uses an external PostgreSQL, which further servers can share", guide);
        }
        if (!MasterKeyGrants.isPossible(dataDir)) {
            throw new SetupException(
                    "this server keeps its master key off the disk, so it does not hand it to other servers", guide);
        }
    }

    private void switchToRaft() throws IOException, InterruptedException, SetupException {
        RoleSettings replicated = ServerSettings.withRaft(settings);
        new PortCheck(host).require(Port.ofServer(replicated), "");
        host.step("Switching the server to Raft mode; apps keep running");
        host.start(Service.SERVER, replicated, true);
    }
}
