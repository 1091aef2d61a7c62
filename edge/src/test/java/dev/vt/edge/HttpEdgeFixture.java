package dev.vt.edge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.edge.EdgeTable;
import dev.vt.edge.plane.EdgeIdentity;
import dev.vt.edge.relay.TestPorts;
import dev.vt.edge.table.Tables;
import dev.vt.identity.ServerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** An enrolled edge with its real HTTP proxy process, a control plane that the test drives, and clients. */
final class HttpEdgeFixture implements AutoCloseable {
    static final String HOST = "app.example.com";
    static final InetAddress IPV6 = InetAddress.ofLiteral("::1");
    static final InetAddress IPV4 = InetAddress.ofLiteral("127.0.0.1");

    final TestAuthority authority = new TestAuthority();
    final ControlPlaneFixture control = new ControlPlaneFixture(authority, 0);
    final int httpsPort = TestPorts.reserve();
    final int plainPort = TestPorts.reserve();
    final Path dataDir;
    private final Path caFile;
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private long revision;
    Edge edge;

    HttpEdgeFixture(Path directory) throws Exception {
        dataDir = directory.resolve("edge");
        caFile = directory.resolve("ca.pem");
        authority.write(caFile);
        Path token = Files.writeString(directory.resolve("token"), ControlPlaneFixture.TOKEN);
        ServerAddress server = new ServerAddress("::1", control.port());
        assertThat(EdgeCommands.enroll(dataDir, server, caFile.toString(), token, "e1", "", List.of()))
                .isZero();
        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry("ca", authority.certificate);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        tls.init(null, trust.getTrustManagers(), null);
        edge = start(control.port());
    }

    Edge start(int serverPort) throws IOException {
        EdgeOptions options = new EdgeOptions(
                dataDir,
                List.of(new ServerAddress("::1", serverPort)),
                IPV6,
                new InetSocketAddress("127.0.0.1", 0),
                Duration.ZERO,
                Optional.of(Duration.ofSeconds(30)),
                false,
                true,
                false,
                List.of(),
                false,
                Optional.empty(),
                Optional.of(dataDir.resolve("challenges")));
        return new Edge(options, EdgeIdentity.load(dataDir).orElseThrow());
    }

    /** Sends a table and waits until the proxy serves it. */
    void routes(UnaryOperator<Tables> routes) throws Exception {
        EdgeTable table =
                routes.apply(Tables.revision(++revision).plainPort(plainPort)).build();
        control.send(table);
        control.await(message -> message.getApplied().getRevision() == table.revision());
        await(() -> edge.status().httpProxy().upToDate());
    }

    /** One route for {@link #HOST}. */
    void backends(Integer... ports) throws Exception {
        routes(table -> table.http("rt_app", HOST, "", httpsPort, ports));
    }

    /** Sends certificates and waits for their acknowledgement. */
    void certificates(List<EdgeCertificates.Certificate> certificates, EdgeCertificates.Challenge... challenges)
            throws InterruptedException {
        long sent = ++revision;
        control.send(new EdgeCertificates(sent, certificates, List.of(challenges)));
        control.await(message -> message.getCertificatesApplied().getRevision() == sent);
    }

    RawHttp https(String serverName) throws IOException {
        return https(IPV6, serverName);
    }

    RawHttp https(InetAddress address, String serverName) throws IOException {
        return new RawHttp(
                tls.getSocketFactory().createSocket(new Socket(address, httpsPort), serverName, httpsPort, true));
    }

    RawHttp plain(InetAddress address) throws IOException {
        return new RawHttp(new Socket(address, plainPort));
    }

    /** Over a new connection. */
    RawHttp.Message get(String path) throws IOException {
        try (RawHttp client = https(HOST)) {
            return client.get(HOST, path);
        }
    }

    /** Runs curl with HTTP/2 against {@link #HOST}. @return its output and errors */
    String curl(String path, String... options) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("curl", "-sS", "--http2", "--noproxy", "*", "-m", "60"));
        command.addAll(List.of("--cacert", caFile.toString(), "--resolve", HOST + ":" + httpsPort + ":[::1]"));
        command.addAll(List.of(options));
        command.add("https://" + HOST + ":" + httpsPort + path);
        Process curl = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        curl.waitFor();
        return output;
    }

    static void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(90);
        while (!condition.call()) {
            assertThat(System.nanoTime()).as("the condition holds in time").isLessThan(deadline);
            LockSupport.parkNanos(10_000_000);
        }
    }

    @Override
    public void close() {
        edge.close();
        control.close();
    }
}
