package dev.vt.edge;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.EnrollRequest;
import dev.vt.edge.observe.EdgeStatus;
import dev.vt.edge.plane.EdgeIdentity;
import dev.vt.identity.BootstrapCa;
import dev.vt.identity.CertificateRenewal;
import dev.vt.identity.Enrollment;
import dev.vt.identity.EnrollmentException;
import dev.vt.identity.IdentityException;
import dev.vt.identity.ServerAddress;
import dev.vt.kernel.IoErrors;
import dev.vt.kernel.Json;
import dev.vt.os.ThisProcess;
import dev.vt.telemetry.Telemetry;
import dev.vt.telemetry.TelemetrySettingsException;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Implements {@code vt edge enroll}, {@code run} and {@code status}. Each method prints its result and returns the exit code. */
public final class EdgeCommands {
    private static final Logger log = LoggerFactory.getLogger(EdgeCommands.class);
    /** Two sockets for each connection up to the default limit, plus a reserve. */
    private static final long DESCRIPTORS = 2 * 100_000 + 1000;

    private static final int OK = 0;
    private static final int INVALID = 2;
    private static final int UNAVAILABLE = 6;
    private static final int FAILED = 7;

    private EdgeCommands() {}

    /**
     * Enrolls this edge, unless it already has an identity that can be renewed.
     *
     * @param ca the file with the cluster's CA certificate, or its fingerprint
     * @param addresses the addresses at which clients reach this edge
     */
    public static int enroll(
            Path dataDir,
            ServerAddress server,
            String ca,
            Path tokenFile,
            String name,
            String region,
            List<String> addresses) {
        return execute("enroll", () -> enrollOnce(dataDir, server, ca, tokenFile, name, region, addresses));
    }

    /** Serves routes until the process is asked to stop, and then drains. */
    public static int run(EdgeOptions options) {
        return execute("run", () -> serve(options));
    }

    /** Prints the status of the edge that is running with this data directory. */
    public static int status(Path dataDir) {
        return execute("status", () -> printStatus(dataDir.resolve(Edge.ADMIN_FILE)));
    }

    @FunctionalInterface
    private interface Action {
        int run() throws IOException, InterruptedException;
    }

    private static int execute(String command, Action action) {
        try {
            return action.run();
        } catch (TelemetrySettingsException e) {
            err().println("vt edge " + command + ": " + e.getMessage());
            return INVALID;
        } catch (IOException | EnrollmentException | IdentityException e) {
            log.debug("command failed", e);
            err().println("vt edge " + command + ": " + IoErrors.describe(e));
            return FAILED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return OK;
        }
    }

    private static int enrollOnce(
            Path dataDir,
            ServerAddress server,
            String ca,
            Path tokenFile,
            String name,
            String region,
            List<String> addresses)
            throws IOException {
        Optional<EdgeIdentity> already = EdgeIdentity.load(dataDir);
        boolean expired = already.isPresent()
                && CertificateRenewal.isLongExpired(
                        EdgeIdentity.files(dataDir), Clock.systemUTC().instant());
        if (already.isPresent() && !expired) {
            out().println("already enrolled as " + already.get().edgeId());
            return OK;
        }
        Files.createDirectories(dataDir);
        Enrollment.Enrolled enrolled = Enrollment.enroll(
                EdgeIdentity.files(dataDir),
                server,
                BootstrapCa.file(ca, server),
                EnrollRequest.newBuilder()
                        .setKind("edge")
                        .setToken(Files.readString(tokenFile).strip())
                        .setName(name)
                        .setRegion(region)
                        .setInventoryJson(ByteString.copyFromUtf8("{}"))
                        .setAgentVersion(Edge.VERSION)
                        .addAllAddresses(addresses));
        EdgeIdentity identity =
                new EdgeIdentity(enrolled.answer().getId(), enrolled.answer().getClusterId());
        identity.save(dataDir, enrolled.key(), enrolled.certificate(), enrolled.authorities());
        EdgeIdentity.files(dataDir).enrolled();
        out().println("enrolled as " + identity.edgeId());
        return OK;
    }

    private static int serve(EdgeOptions options) throws IOException, InterruptedException {
        Optional<EdgeIdentity> identity = EdgeIdentity.load(options.dataDir());
        if (identity.isEmpty()) {
            err().println("vt edge run: this edge is not enrolled; run vt edge enroll first");
            return INVALID;
        }
        long descriptors = ThisProcess.raiseOpenFiles(DESCRIPTORS);
        if (descriptors < DESCRIPTORS) {
            log.warn(
                    "open file limit is low, each connection needs two allowed={} wanted={}", descriptors, DESCRIPTORS);
        }
        CountDownLatch stop = new CountDownLatch(1);
        CountDownLatch stopped = new CountDownLatch(1);
        Runtime.getRuntime()
                .addShutdownHook(Thread.ofPlatform().name("edge-stop").unstarted(() -> {
                    stop.countDown();
                    awaitQuietly(stopped);
                }));
        Telemetry.Service service =
                new Telemetry.Service("vt-edge", Edge.VERSION, identity.get().edgeId());
        try (Telemetry telemetry = Telemetry.start(service, System.getenv());
                Edge edge = new Edge(options, identity.get())) {
            telemetry.exportMetrics(edge::metrics);
            stop.await();
            edge.drain();
        } finally {
            stopped.countDown();
        }
        return OK;
    }

    /** Ignores interrupts, because the process is exiting anyway. */
    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static int printStatus(Path adminFile) throws IOException, InterruptedException {
        if (!Files.exists(adminFile)) {
            err().println("vt edge status: no edge has run with this data directory");
            return UNAVAILABLE;
        }
        Optional<byte[]> status = fetchStatus(adminFile, "127.0.0.1");
        if (status.isEmpty()) {
            err().println("vt edge status: the edge is not running");
            return UNAVAILABLE;
        }
        out().println(Json.parse(status.get()).toPrettyString());
        return OK;
    }

    /**
     * Returns the status of the edge that is running with this data directory; empty if none responds.
     *
     * @param adminHost the address of its admin port, as in a URL
     */
    public static Optional<EdgeStatus> readStatus(Path dataDir, String adminHost) throws InterruptedException {
        return fetchStatus(dataDir.resolve(Edge.ADMIN_FILE), adminHost).map(body -> Json.read(body, EdgeStatus.class));
    }

    private static Optional<byte[]> fetchStatus(Path adminFile, String host) throws InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            int port = Json.parse(Files.readAllBytes(adminFile)).path("port").asInt();
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + host + ":" + port + "/status"))
                    .timeout(Duration.ofSeconds(5))
                    .build();
            HttpResponse<byte[]> answer = http.send(request, HttpResponse.BodyHandlers.ofByteArray());
            return answer.statusCode() == 200 ? Optional.of(answer.body()) : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            // The file is incomplete while a starting edge writes it.
            log.debug("edge does not respond", e);
            return Optional.empty();
        }
    }

    @SuppressWarnings("SystemOut")
    private static PrintStream out() {
        return System.out;
    }

    @SuppressWarnings("SystemOut")
    private static PrintStream err() {
        return System.err;
    }
}
