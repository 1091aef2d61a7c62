package dev.vt.control.network.certificate;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.vt.control.cluster.store.DataDir;
import dev.vt.control.network.certificate.CertificateEvent.ChallengePublished;
import dev.vt.control.network.certificate.CertificateEvent.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Responds to the HTTP-01 challenge of one order for the API's name. If the HTTP port is free, the server listens on it
 * until the order ends, and also on the HTTPS port, to which a CDN may redirect the CA. Otherwise an edge owns the
 * ports, and serves the response from a file. Used by one thread.
 */
final class ApiChallenges implements AcmeClient.Responder, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ApiChallenges.class);
    private static final String PATH = "/.well-known/acme-challenge/";
    private static final int BACKLOG = 16;

    /** @param tls presents any certificate; the CA does not check it */
    record Ports(int http, int https, SSLContext tls) {}

    private final ApiCertificateSource.Acme source;
    private final Ports ports;
    private final List<HttpServer> listeners = new ArrayList<>();
    private final List<Path> files = new ArrayList<>();

    ApiChallenges(ApiCertificateSource.Acme source, Ports ports) {
        this.source = source;
        this.ports = ports;
    }

    @Override
    public void publish(ChallengePublished challenge) throws IssuanceException {
        if (!challenge.token().matches("[A-Za-z0-9_-]{1,200}")) {
            throw new IssuanceException(Reason.CA_REJECTED, "the CA sent a malformed challenge token");
        }
        close();
        try {
            serve(HttpServer.create(new InetSocketAddress(ports.http()), BACKLOG), challenge);
        } catch (IOException e) {
            publishForEdge(challenge, e);
            return;
        }
        try {
            HttpsServer secure = HttpsServer.create(new InetSocketAddress(ports.https()), BACKLOG);
            secure.setHttpsConfigurator(new HttpsConfigurator(ports.tls()));
            serve(secure, challenge);
        } catch (IOException e) {
            log.debug("the challenge of the API is not served over TLS port={}", ports.https(), e);
        }
    }

    private void serve(HttpServer server, ChallengePublished challenge) {
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(PATH + challenge.token(), exchange -> respond(exchange, challenge));
        server.start();
        listeners.add(server);
    }

    private void publishForEdge(ChallengePublished challenge, IOException bindFailure) throws IssuanceException {
        Path directory = source.challengeDir();
        if (directory == null) {
            throw new IssuanceException(
                    Reason.EDGE_NOT_READY,
                    "cannot listen on port " + ports.http() + " (" + bindFailure.getMessage()
                            + "); if an edge uses it, give both the same --acme-challenge-dir");
        }
        try {
            write(directory.resolve(challenge.token()), challenge.keyAuthorization());
            // Makes the edge accept TLS for this name, which has no route.
            write(directory.resolve(source.domain() + ".host"), "");
        } catch (UncheckedIOException e) {
            throw new IssuanceException(Reason.EDGE_NOT_READY, "cannot write to " + directory, null, e);
        }
    }

    private void write(Path file, String content) {
        DataDir.publish(file, content);
        files.add(file);
    }

    private static void respond(HttpExchange exchange, ChallengePublished challenge) throws IOException {
        try (exchange) {
            byte[] body = challenge.keyAuthorization().getBytes(StandardCharsets.US_ASCII);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        listeners.forEach(listener -> listener.stop(0));
        listeners.clear();
        for (Path file : files) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                log.warn("cannot delete a challenge file={}", file, e);
            }
        }
        files.clear();
    }
}
