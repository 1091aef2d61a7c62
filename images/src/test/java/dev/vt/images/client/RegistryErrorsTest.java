package dev.vt.images.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.ImageReference;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.RegistryHost;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each way in which a private registry can fail is reported with its own cause and fix. */
class RegistryErrorsTest {
    private static final RegistryCredentials LOGIN = new RegistryCredentials.Basic("me", "pw".getBytes(UTF_8));
    private static final RegistryCredentials ANONYMOUS = RegistryCredentials.anonymous();

    private static HttpsServer registry;
    private static String host;
    private static RegistryRoute trusting;

    private final List<Duration> pauses = new ArrayList<>();
    private final RegistryClient client =
            new RegistryClient(RegistryOptions.withPlainHttp(Set.of()), new Retries(pauses::add));

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        String script = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test"
                + " -addext subjectAltName=IP:127.0.0.1 -keyout key.pem -out ca.pem"
                + " && openssl pkcs12 -export -inkey key.pem -in ca.pem -passout pass:x -out store.p12";
        assertThat(new ProcessBuilder("sh", "-c", script)
                        .directory(directory.toFile())
                        .start()
                        .waitFor())
                .isZero();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(directory.resolve("store.p12").toFile(), new char[] {'x'}), new char[] {'x'});
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), null, null);
        registry = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        registry.setHttpsConfigurator(new HttpsConfigurator(tls));
        registry.createContext("/v2/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            boolean known = "Basic bWU6cHc=".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"test\"");
            exchange.getResponseHeaders().add("Retry-After", "3600");
            int status = path.contains("busy") ? 429 : !known ? 401 : path.equals("/v2/") ? 200 : 404;
            try (exchange) {
                exchange.sendResponseHeaders(known && path.contains("denied") ? 403 : status, -1);
            }
        });
        registry.start();
        host = "127.0.0.1:" + registry.getAddress().getPort();
        trusting =
                RegistryRoute.unguarded(false, RegistryTrust.systemAnd(Files.readString(directory.resolve("ca.pem"))));
    }

    @AfterAll
    static void stop() {
        registry.stop(0);
    }

    @AfterEach
    void close() {
        client.close();
    }

    private ImageException pull(String reference, RegistryCredentials credentials, RegistryRoute route) {
        ImageReference parsed = ImageReference.parse(reference);
        return catchThrowableOfType(
                ImageException.class,
                () -> client.repository(parsed, credentials, route).manifest(parsed.target()));
    }

    private static void assertNames(ImageException error, ImageFailure failure, String message, String fix) {
        assertThat(error).hasMessageContaining(message);
        assertThat(error.failure()).isEqualTo(failure);
        assertThat(error.fix().orElse("")).contains(fix);
    }

    @Test
    void aMissingLoginAWrongOneAndOneWithoutAccessAreToldApart() throws InterruptedException {
        String fix = "vt registries login " + host + " --username";
        RegistryCredentials wrong = new RegistryCredentials.Basic("me", "no".getBytes(UTF_8));
        assertNames(pull(host + "/app:1", ANONYMOUS, trusting), ImageFailure.AUTH, "requires a login", fix);
        assertNames(pull(host + "/app:1", wrong, trusting), ImageFailure.AUTH, "rejected the username", fix);
        assertNames(pull(host + "/denied:1", LOGIN, trusting), ImageFailure.AUTH, "access to denied", fix);
        assertNames(pull(host + "/app:1", LOGIN, trusting), ImageFailure.NOT_FOUND, "has no tag app:1", "");
        client.verifyLogin(RegistryHost.parse(host), LOGIN, trusting);
        assertThat(pauses).isEmpty();
    }

    @Test
    void aLongRateLimitIsReportedWithoutWaiting() {
        assertNames(
                pull(host + "/busy:1", ANONYMOUS, trusting),
                ImageFailure.RATE_LIMITED,
                "retry in 3600 s",
                "vt registries login");
        assertThat(pauses).isEmpty();
    }

    @Test
    void oneRoutesCaIsNotTrustedOnAnotherRouteOrForAnotherName() {
        assertThat(pull(host + "/app:1", LOGIN, trusting).failure()).isEqualTo(ImageFailure.NOT_FOUND);
        assertNames(
                pull(host + "/app:1", LOGIN, RegistryRoute.DEFAULT),
                ImageFailure.UNTRUSTED_CERTIFICATE,
                "unknown CA",
                "--ca-file");
        assertNames(
                pull(host.replace("127.0.0.1", "localhost") + "/app:1", LOGIN, trusting),
                ImageFailure.TLS,
                "is not valid for localhost",
                "certificate lists");
        assertThat(pauses).isEmpty();
    }

    @Test
    void aRefusedConnectionIsRetriedOnlyTwice() throws Exception {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            assertNames(
                    pull("127.0.0.1:" + notListening.getLocalPort() + "/app:1", LOGIN, trusting),
                    ImageFailure.CONNECTION_REFUSED,
                    "connection refused",
                    "curl");
        }
        assertThat(pauses).hasSize(2);
    }

    @Test
    void anUnknownHostIsNotReportedAsARefusedConnection() {
        ConnectException failure = new ConnectException();
        failure.initCause(new UnresolvedAddressException());
        assertNames(
                RegistryErrors.noResponse(RegistryHost.parse("typo.example"), failure, false)
                        .error(),
                ImageFailure.UNKNOWN_HOST,
                "unknown registry host typo.example",
                "getent hosts typo.example");
    }
}
