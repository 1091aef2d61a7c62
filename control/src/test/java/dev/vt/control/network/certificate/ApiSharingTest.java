package dev.vt.control.network.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.RaftServers;
import dev.vt.kernel.Json;
import io.grpc.Server;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Only the first server is configured with the API's name. */
@Tag("cluster")
class ApiSharingTest extends RaftServers {
    private static final String DOMAIN = "vt.shop.test";

    @Test
    void anotherServerFollowsTheCertificateAndRespondsToChallenges() throws Exception {
        KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(2048);
        TestCertificate own = TestCertificate.ca("ca", null).issue(rsa.generateKeyPair(), DOMAIN);
        Path file = Files.writeString(directory.resolve("own.pem"), own.pem() + own.keyPem());
        apiCertificates.put("a", new ApiCertificateSource.OwnFiles(DOMAIN, file, file));
        Server first = founded("a");
        Server second = joined("b", first);
        await("the operator's certificate", () -> serves(second, own.certificate()));

        // The first server takes the HTTP port, so only the second writes the files for an edge.
        Path challenges = Files.createDirectory(directory.resolve("challenges"));
        int port = Pebble.freePort();
        try (Pebble pebble = new Pebble(directory, port)) {
            pebble.pointAtLoopback(DOMAIN);
            ObjectNode config = Json.object();
            ObjectNode document = config.putObject("document");
            document.putObject("edge").put("http_port", port);
            document.putObject("acme")
                    .put("directory", pebble.directoryUrl())
                    .put("email", "ops@example.com")
                    .put("trusted_ca", pebble.trustedCa());
            HttpResponse<String> set = first.send(
                    "PUT", "/v1/cluster/config", config, "content-type", "application/json", "if-match", "\"1\"");
            assertThat(set.statusCode()).as(set.body()).isEqualTo(200);
            first.close();
            apiCertificates.put("a", new ApiCertificateSource.Acme(DOMAIN, challenges));
            first.start();

            await("the second server's response", () -> Files.exists(challenges.resolve(DOMAIN + ".host")));
            Path stored = first.dataDir.resolve(ApiCertificate.STORED_FILE);
            await("the order", () -> Files.exists(stored));
            X509Certificate issued =
                    PemBlocks.certificates(Files.readString(stored)).getFirst();
            await("the certificate from ACME", () -> serves(second, issued));
            await("the end of the challenge", () -> !Files.exists(challenges.resolve(DOMAIN + ".host")));
        }
    }

    private static boolean serves(Server server, X509Certificate certificate) {
        String metric = "vt_api_certificate_expiry_timestamp_seconds ";
        return server.send("GET", "/metrics", null)
                .body()
                .lines()
                .filter(line -> line.startsWith(metric))
                .anyMatch(line -> Math.round(Double.parseDouble(line.substring(metric.length())))
                        == certificate.getNotAfter().toInstant().getEpochSecond());
    }
}
