package dev.vt.control.network.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.vt.control.cluster.config.section.AcmeSection;
import dev.vt.control.crypto.ca.CertificateAuthority.Identity;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.testing.TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class ApiOrdersTest {
    private static final String DOMAIN = "vt.shop.test";

    @RegisterExtension
    final TestServer server = new TestServer();

    @TempDir
    Path directory;

    private final List<CertificateEvent.ChallengePublished> shared = new ArrayList<>();
    private final int httpPort = Pebble.freePort();
    private final int httpsPort = Pebble.freePort();

    /** Each call is a new start of the server, which has no certificate. */
    private Optional<Identity> start(AcmeSection config)
            throws IOException, InterruptedException, GeneralSecurityException {
        ApiOrders orders = new ApiOrders(
                new ApiCertificateSource.Acme(DOMAIN, null),
                directory,
                new ApiOrders.Wiring(
                        "srv_one",
                        server.control().store(),
                        server.control().system(),
                        new CertificateVault(MasterKeyFile.open(server.dataDir().resolve("master.key"))),
                        Clock.fixed(server.now(), ZoneOffset.UTC),
                        shared::add));
        Optional<Identity> issued =
                orders.orderIfDue(config, new ApiChallenges.Ports(httpPort, httpsPort, untrusted()), null);
        if (issued.isPresent()) {
            orders.clearFailures();
        }
        return issued;
    }

    private static SSLContext untrusted() throws IOException, GeneralSecurityException {
        return TestCertificate.ca("cluster", null).issue("localhost").serverContext();
    }

    private Path error() {
        return directory.resolve(ApiCertificate.ERROR_FILE);
    }

    @Test
    void theBackoffAndTheLimitOfTheNameOutlastRestarts() throws Exception {
        try (Pebble pebble = new Pebble(directory, httpPort)) {
            AcmeSection config = new AcmeSection(pebble.directoryUrl(), "ops@example.com", pebble.trustedCa(), "", 50);
            assertThat(start(config)).isEmpty();
            assertThat(error()).content().contains("could not validate", "the next attempt is at");

            pebble.pointAtLoopback(DOMAIN);
            assertThat(start(config)).as("within the backoff").isEmpty();
            Files.delete(error());
            for (int i = 0; i < AcmeLimits.PER_NAME; i++) {
                assertThat(start(config)).isPresent();
                assertThat(error()).doesNotExist();
            }

            assertThat(start(config)).isEmpty();
            assertThat(error()).content().contains("at most 5 certificates a week for " + DOMAIN);
            server.advance(Duration.ofHours(34));
            assertThat(start(config)).isPresent();
        }
    }

    @Test
    void theChallengeIsAnsweredWhereACdnRedirectsIt() throws Exception {
        HttpServer cdn = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        cdn.createContext("/", exchange -> {
            exchange.getResponseHeaders().set("Location", "https://127.0.0.1:" + httpsPort + exchange.getRequestURI());
            exchange.sendResponseHeaders(301, -1);
            exchange.close();
        });
        cdn.start();
        try (Pebble pebble = new Pebble(directory, cdn.getAddress().getPort())) {
            pebble.pointAtLoopback(DOMAIN);
            assertThat(start(new AcmeSection(pebble.directoryUrl(), "ops@example.com", pebble.trustedCa(), "", 0)))
                    .isPresent();
            assertThat(shared).as("the challenges for other servers").hasSize(1);
        } finally {
            cdn.stop(0);
        }
    }

    @Test
    void whileAnEdgeOwnsThePortItGetsTheResponseAndTheName() throws Exception {
        try (ServerSocket edge = new ServerSocket(0);
                ApiChallenges challenges = new ApiChallenges(
                        new ApiCertificateSource.Acme(DOMAIN, directory),
                        new ApiChallenges.Ports(edge.getLocalPort(), httpsPort, untrusted()))) {
            challenges.publish(new CertificateEvent.ChallengePublished("token", "token.key"));
            assertThat(directory.resolve("token")).hasContent("token.key");
            assertThat(directory.resolve(DOMAIN + ".host")).exists();
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void deletingTheErrorFileDoesNotLiftTheRetryAfterOfTheCa() throws Exception {
        try (RateLimitedDirectory ca = new RateLimitedDirectory()) {
            AcmeSection config = new AcmeSection(ca.url(), "ops@example.com", ca.trustedCa(), "", 0);
            start(config);
            Files.delete(error());
            server.advance(RateLimitedDirectory.RETRY_AFTER.minusHours(1));
            start(config);
            assertThat(ca.orders()).isEqualTo(1);
            assertThat(error()).content().contains("rate limit", "the next order is possible at");

            server.advance(Duration.ofHours(2));
            start(config);
            assertThat(ca.orders()).isEqualTo(2);
        }
    }
}
