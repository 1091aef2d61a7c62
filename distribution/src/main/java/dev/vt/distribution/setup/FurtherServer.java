package dev.vt.distribution.setup;

import dev.vt.control.server.launcher.JoinException;
import dev.vt.control.server.launcher.LocalApi;
import dev.vt.control.server.launcher.ServerJoin;
import dev.vt.identity.BootstrapCa;
import dev.vt.identity.ServerAddress;
import dev.vt.kernel.IoErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Sets up this machine as a further server of a cluster. It may be a node as well. */
final class FurtherServer {
    private static final String NEW_COMMAND = "get a new command on a server: sudo vt setup --add-servers 1";
    private static final Path TOKEN_FILE = Path.of("/run/vt-server.token");
    private static final Path KEY_FILE = Path.of("/run/vt-server.key");
    private static final Path CA_FILE = Path.of("/run/vt-server.ca");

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

    ServerSummary run(Members.TokenSource tokens) throws IOException, InterruptedException, SetupException {
        boolean joined = Files.exists(dataDir.resolve("server.pem"));
        Path ca = dataDir.resolve(joined ? "server-ca.pem" : "ca.pem");
        if (Files.exists(ca) && !(joined && Members.trusts(ca, enrollment.fingerprint()))) {
            throw new SetupException(
                    "this machine is a server of another cluster; nothing was changed",
                    "use another machine; or, to give up that cluster: sudo systemctl stop vt-server, and move "
                            + Service.SERVER.configFile() + " and the content of " + dataDir + " away");
        }
        List<String> warnings = new ArrayList<>(new PortCheck(host).require(Port.ofServer(settings), ""));
        if (joined) {
            warnings.addAll(enrollment.unchangedRegion());
        }
        if (!joined) {
            join(tokens.token());
        }
        // A later plain "vt setup" on this machine must not offer to reset a password.
        Files.write(FirstMachine.completionMarker(dataDir), new byte[0]);
        host.start(Service.SERVER, settings, false);
        host.step("Waiting for the server to copy the cluster's state");
        host.await(
                Service.SERVER,
                "the server to catch up; port " + ServerSettings.port(settings, "raft_listen")
                        + " must be open between all servers",
                () -> LocalApi.isReady(dataDir));
        return new ServerSummary(ServerSettings.url(settings), warnings);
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
