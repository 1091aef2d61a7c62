package dev.vt.distribution.setup;

import dev.vt.control.apps.registry.RegistryFeature;
import dev.vt.control.server.launcher.JoinException;
import dev.vt.control.server.launcher.LocalApi;
import dev.vt.control.server.launcher.ServerJoin;
import dev.vt.identity.BootstrapCa;
import dev.vt.identity.ServerAddress;
import dev.vt.kernel.IoErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Sets up this machine as a further server of a cluster. With {@link MachineTokens}, it gets an agent and an edge too. */
final class FurtherServer {
    private static final String NEW_COMMAND = "get a new command on a server: sudo vt setup --add-servers 1";
    private static final Path TOKEN_FILE = Path.of("/run/vt-server.token");
    private static final Path KEY_FILE = Path.of("/run/vt-server.key");
    private static final Path CA_FILE = Path.of("/run/vt-server.ca");

    /** Checks the ports of the agent and the edge, and returns the warnings. */
    @FunctionalInterface
    interface NodePorts {
        List<String> check() throws IOException, InterruptedException, SetupException;
    }

    private final Host host;
    private final Members.Enrollment enrollment;
    private final RoleSettings settings;
    private final Path dataDir;

    FurtherServer(Host host, Members.Enrollment enrollment) throws IOException, SetupException {
        this.host = host;
        this.enrollment = enrollment;
        this.settings = ServerSettings.withRaft(
                ServerSettings.withAddress(RoleSettings.of(Service.SERVER), enrollment.address()));
        this.dataDir = settings.path("data_dir", Service.SERVER.dataDir());
    }

    ServerSummary run(Members.TokenSource tokens, DriverChoice choice, NodePorts nodePorts)
            throws IOException, InterruptedException, SetupException {
        boolean joined = Files.exists(dataDir.resolve("server.pem"));
        Path ca = dataDir.resolve(joined ? "server-ca.pem" : "ca.pem");
        if (Files.exists(ca) && !(joined && Members.trusts(ca, enrollment.fingerprint()))) {
            throw new SetupException(
                    "this machine is a server of another cluster; nothing was changed",
                    "use another machine; or, to give up that cluster: sudo systemctl stop vt-server, and move "
                            + Service.SERVER.configFile() + " and the content of " + dataDir + " away");
        }
        List<String> warnings = new ArrayList<>(new PortCheck(host).require(Port.ofServer(settings), ""));
        Optional<MachineTokens> machine = machineTokens(tokens, joined);
        if (machine.isPresent()) {
            warnings.addAll(nodePorts.check());
            choice.check();
        }
        if (joined) {
            warnings.addAll(enrollment.unchangedRegion());
        } else {
            join(machine.isPresent() ? machine.get().server() : tokens.token());
        }
        startServer();
        NodeFacts node = null;
        if (machine.isPresent()) {
            Members members = new Members(host, enrollment);
            node = members.startAgent(machine.get()::node, choice);
            members.startEdge(machine.get()::edge);
        }
        awaitImages().ifPresent(warnings::add);
        return new ServerSummary(
                ServerSettings.url(settings),
                enrollment.address(),
                node,
                Members.isEnrolled(Service.EDGE),
                warnings.stream().distinct().toList());
    }

    /** A repeated setup does not need the token file. */
    private static Optional<MachineTokens> machineTokens(Members.TokenSource tokens, boolean joined)
            throws IOException, SetupException {
        try {
            return MachineTokens.parse(tokens.token());
        } catch (NoSuchFileException e) {
            if (joined) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private void startServer() throws IOException, InterruptedException, SetupException {
        // A later plain "vt setup" on this machine must not offer to reset a password.
        Files.write(FirstMachine.completionMarker(dataDir), new byte[0]);
        host.start(Service.SERVER, settings, false);
        host.step("Waiting for the server to copy the cluster's state");
        host.await(
                Service.SERVER,
                "the server to catch up; port " + ServerSettings.port(settings, "raft_listen")
                        + " must be open between all servers",
                () -> LocalApi.isReady(dataDir));
    }

    /** Returns a warning if some content could not be copied. */
    private Optional<String> awaitImages() throws IOException, InterruptedException, SetupException {
        Path report = dataDir.resolve(RegistryFeature.MISSING_BLOBS_FILE);
        host.step("Waiting for the server to copy the images of the built-in registry");
        host.await(Service.SERVER, "the images; the copy continues, so repeat the command", () -> Files.exists(report));
        return Optional.of(Files.readString(report).strip())
                .filter(missing -> !missing.equals("0"))
                .map(missing -> "this server still lacks " + missing
                        + " files of the built-in registry, and keeps trying to copy them; see: "
                        + Service.SERVER.logCommand());
    }

    private void join(String token) throws IOException, InterruptedException, SetupException {
        host.step("Joining as the server " + enrollment.name());
        String group = Service.SERVER.user();
        try {
            host.write(CA_FILE, fetchCa(), group);
            host.write(TOKEN_FILE, token.getBytes(StandardCharsets.UTF_8), group);
            byte[] key = masterKey(token);
            host.write(KEY_FILE, key, group);
            Arrays.fill(key, (byte) 0);
            List<String> arguments = new ArrayList<>(List.of(
                    "server",
                    "join",
                    "--data-dir=" + dataDir,
                    "--server=" + enrollment.server(),
                    "--ca=" + CA_FILE,
                    "--token-file=" + TOKEN_FILE,
                    "--master-key=" + KEY_FILE,
                    "--name=" + enrollment.name()));
            arguments.addAll(enrollment.regionFlag());
            for (String address : List.of("listen", "grpc_listen", "raft_listen", "advertise")) {
                arguments.add("--" + address.replace('_', '-') + "="
                        + settings.string(address).orElseThrow());
            }
            Host.Result result = host.runVtAs(group, arguments, "");
            if (!result.ok()) {
                throw new SetupException(
                        "cannot join at " + enrollment.server() + ": " + result.error(),
                        "if the name is taken, add --name NAME; otherwise " + NEW_COMMAND);
            }
        } finally {
            for (Path file : List.of(KEY_FILE, TOKEN_FILE, CA_FILE)) {
                Files.deleteIfExists(file);
            }
        }
    }

    private byte[] fetchCa() throws IOException, SetupException {
        ServerAddress server = enrollment.server();
        Path fetched;
        try {
            fetched = BootstrapCa.file(enrollment.fingerprint(), server);
        } catch (IOException e) {
            throw new SetupException(
                    "cannot connect to " + server + ": " + IoErrors.describe(e),
                    "check the command, and that port " + server.port() + " of that server is open to this machine");
        }
        byte[] pem = Files.readAllBytes(fetched);
        Files.delete(fetched);
        return pem;
    }

    /** A token fetches the key only once, so a repeated join uses the copy that the first attempt stored. */
    private byte[] masterKey(String token) throws IOException, SetupException {
        try {
            return ServerJoin.fetchMasterKey(enrollment.server().toString(), CA_FILE, token);
        } catch (JoinException e) {
            Path stored = dataDir.resolve("master.key");
            if (Files.exists(stored)) {
                return Files.readAllBytes(stored);
            }
            throw new SetupException("cannot join at " + enrollment.server() + ": " + e.getMessage(), NEW_COMMAND);
        }
    }
}
