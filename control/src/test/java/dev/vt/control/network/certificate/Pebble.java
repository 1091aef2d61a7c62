package dev.vt.control.network.certificate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Debian's Pebble, an ACME server for tests, with its DNS server; both on loopback only. */
final class Pebble implements AutoCloseable {
    private final TestCertificate ca = TestCertificate.ca("pebble-api", null);
    private final int apiPort = freePort();
    private final int dnsPort = freePort();
    private final int dnsApiPort = freePort();
    private final List<Process> processes = new ArrayList<>();
    private final Set<String> texts = new HashSet<>();

    /** @param httpPort where it asks for answers to challenges */
    Pebble(Path directory, int httpPort) throws IOException {
        TestCertificate own = ca.issue("localhost");
        ObjectNode config = Json.object();
        config.putObject("pebble")
                .put("listenAddress", "127.0.0.1:" + apiPort)
                .put(
                        "certificate",
                        Files.writeString(directory.resolve("cert.pem"), own.pem())
                                .toString())
                .put(
                        "privateKey",
                        Files.writeString(directory.resolve("key.pem"), own.keyPem())
                                .toString())
                .put("httpPort", httpPort)
                .put("tlsPort", httpPort);
        Path file = Files.write(directory.resolve("pebble.json"), Json.bytes(config));
        start(
                directory,
                dnsApiPort,
                "pebble-challtestsrv",
                "-dns01",
                dnsServer(),
                "-management",
                "127.0.0.1:" + dnsApiPort,
                "-http01",
                "",
                "-https01",
                "",
                "-tlsalpn01",
                "",
                "-defaultIPv4",
                "",
                "-defaultIPv6",
                "");
        start(directory, apiPort, "pebble", "-config", file.toString(), "-dnsserver", dnsServer());
    }

    String directoryUrl() {
        return "https://localhost:" + apiPort + "/dir";
    }

    /** The CA of the directory's own HTTPS. */
    String trustedCa() {
        return ca.pem();
    }

    String dnsServer() {
        return "127.0.0.1:" + dnsPort;
    }

    void pointAtLoopback(String hostname) throws IOException, InterruptedException {
        ObjectNode record = Json.object().put("host", hostname);
        record.putArray("addresses").add("127.0.0.1");
        addRecord("add-a", record);
    }

    /** Adds a value once, because repetitions would overflow a UDP response. */
    synchronized void addText(String name, String value) throws IOException, InterruptedException {
        if (texts.add(name + " " + value)) {
            addRecord("set-txt", Json.object().put("host", name + ".").put("value", value));
        }
    }

    private void addRecord(String operation, ObjectNode record) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + dnsApiPort + "/" + operation))
                            .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(record)))
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
        }
    }

    private void start(Path directory, int port, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(command[0] + ".log").toFile());
        builder.environment().put("PEBBLE_VA_NOSLEEP", "1");
        processes.add(builder.start());
        CertificatesTest.await(command[0], () -> {
            try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return Optional.of(true);
            } catch (IOException notYet) {
                return Optional.empty();
            }
        });
    }

    /** Neither program reports a port that it chose. */
    static int freePort() {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
