package dev.vt.control.server.launcher;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.iam.bootstrap.RecoverOperator;
import dev.vt.kernel.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets commands on a server's machine reach its API with only the data directory, where the server publishes its URLs. */
public final class LocalApi {
    private static final Logger log = LoggerFactory.getLogger(LocalApi.class);
    private static final String FILE = "api.json";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The content of the file.
     *
     * @param local the URL for this machine
     * @param external the URLs for a browser, the preferred one first
     */
    record Urls(String local, List<String> external) {
        Urls {
            external = List.copyOf(external);
        }

        static Urls of(ServerConfig config, int port) {
            InetAddress listen = config.listen().getAddress();
            String local = listen.isAnyLocalAddress() ? "localhost" : listen.getHostAddress();
            List<String> external = Stream.of(
                            config.domain().name(), config.advertise().isEmpty() ? local : config.advertise())
                    .filter(host -> !host.isEmpty())
                    .distinct()
                    .map(host -> url(config, host, port))
                    .toList();
            return new Urls(url(config, local, port), external);
        }

        private static String url(ServerConfig config, String host, int port) {
            return (config.dev() ? "http://" : "https://") + (host.contains(":") ? "[" + host + "]" : host) + ":"
                    + port;
        }
    }

    private final Path dataDir;
    private final Urls urls;

    private LocalApi(Path dataDir, Urls urls) {
        this.dataDir = dataDir;
        this.urls = urls;
    }

    static void publish(Path dataDir, Urls urls) {
        DataDir.publish(dataDir.resolve(FILE), Json.toTree(urls) + "\n");
    }

    /** @throws IOException if the directory is unreadable, or no server has started in it */
    static LocalApi of(Path dataDir) throws IOException {
        return new LocalApi(dataDir, Json.read(Files.readAllBytes(dataDir.resolve(FILE)), Urls.class));
    }

    /** Whether the server of this directory responds, and knows a leader. */
    public static boolean isReady(Path dataDir) throws InterruptedException {
        try {
            LocalApi api = of(dataDir);
            return api.send(api.request("/readyz")).statusCode() == 200;
        } catch (IOException e) {
            log.debug("server does not respond", e);
            return false;
        }
    }

    /** Returns a new token of an operator, whose password and authenticator stay as they are. */
    public static String operatorToken(Path dataDir, String email, Clock clock)
            throws IOException, InterruptedException {
        HttpResponse<String> response = of(dataDir)
                .postWithCode("/v1/bootstrap", Json.object().put("email", email).put("keep_sign_in", true), clock);
        JsonNode body = Json.parse(response.body());
        if (!body.path("secret").isTextual()) {
            throw new IOException(
                    "cannot sign in as " + email + ": " + body.path("detail").asText());
        }
        return body.path("secret").asText();
    }

    /** Whether a server with a certificate from one of these CAs responds at the URL. */
    public static boolean answers(String url, String caPem) throws InterruptedException {
        try {
            HttpResponse<String> _ =
                    send(HttpRequest.newBuilder(URI.create(url + "/readyz")).timeout(PROBE_TIMEOUT), caPem);
            return true;
        } catch (IOException e) {
            log.debug("server does not respond", e);
            return false;
        }
    }

    List<String> externalUrls() {
        return urls.external();
    }

    /** Sends a new recovery code with the body. Leaves no valid code behind if the request fails. */
    HttpResponse<String> postWithCode(String path, ObjectNode body, Clock clock)
            throws IOException, InterruptedException {
        Path code = RecoverOperator.writeCode(dataDir, clock);
        try {
            return post(path, body.put("code", Files.readString(code).strip()));
        } finally {
            Files.deleteIfExists(code);
        }
    }

    private HttpResponse<String> post(String path, JsonNode body) throws IOException, InterruptedException {
        return send(request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(body))));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(urls.local() + path)).timeout(TIMEOUT);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return send(request, Files.readString(dataDir.resolve("ca.pem")));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request, String caPem)
            throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(trusting(caPem))
                .build()) {
            return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    private static SSLContext trusting(String caPem) throws IOException {
        try (InputStream in = new ByteArrayInputStream(caPem.getBytes(StandardCharsets.US_ASCII))) {
            KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                authorities.setCertificateEntry("ca-" + authorities.size(), ca);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(authorities);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificate of the cluster's CA is damaged", e);
        }
    }
}
