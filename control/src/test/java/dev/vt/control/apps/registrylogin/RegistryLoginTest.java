package dev.vt.control.apps.registrylogin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.vt.api.proto.RegistryCredentialsRequest;
import dev.vt.api.proto.RegistryCredentialsResponse;
import dev.vt.control.crypto.ca.AuthoritySet;
import dev.vt.control.crypto.ca.CertificateAuthority;
import dev.vt.control.crypto.ca.ServerTls;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.images.RegistryHost;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RegistryLoginTest {
    private static final String USER = "user-canary";
    private static final String PASSWORD = "password-canary";

    @RegisterExtension
    final TestServer server = new TestServer();

    private HttpsServer registry;
    private String host;
    private String ca;
    private Shop shop;

    /** A registry with a CA of its own, which accepts every password that starts with {@link #PASSWORD}. */
    @BeforeEach
    void start() throws IOException {
        CertificateAuthority authority = CertificateAuthority.create(() -> Duration.ofDays(1), Clock.systemUTC());
        ca = AuthoritySet.of(authority).pem();
        registry = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        registry.setHttpsConfigurator(new HttpsConfigurator(
                ServerTls.issue(authority, List.of(), List.of()).https()));
        registry.createContext("/v2/", exchange -> {
            String basic = exchange.getRequestHeaders()
                    .getOrDefault("Authorization", List.of("Basic "))
                    .getFirst();
            String login = new String(Base64.getDecoder().decode(basic.substring(6)), StandardCharsets.UTF_8);
            try (exchange) {
                exchange.sendResponseHeaders(login.startsWith(USER + ":" + PASSWORD) ? 200 : 401, -1);
            }
        });
        registry.start();
        host = "127.0.0.1:" + registry.getAddress().getPort();
        shop = Shop.on(server);
    }

    @AfterEach
    void stop() {
        registry.stop(0);
    }

    private TestReply allow(String entry) {
        ObjectNode body = Json.object();
        body.putObject("document")
                .putObject("registry")
                .putArray("private_hosts")
                .add(entry);
        return server.operator().ifMatch(0).put("/v1/cluster/config", body);
    }

    private TestReply login(String org, String password, boolean withCa) {
        ObjectNode body = Json.object().put("host", host).put("username", USER).put("password", password);
        return shop.client().post(org + "/registry-logins", withCa ? body.put("ca_pem", ca) : body);
    }

    private JsonNode list(String org) {
        return shop.client().get(org + "/registry-logins").json().path("items");
    }

    private Optional<LoginSecret> stored(String org) {
        return new LoginVault(
                        server.control().store(),
                        MasterKeyFile.open(server.dataDir().resolve("master.key")),
                        new SecureRandom())
                .open(org.substring(org.lastIndexOf('/') + 1), RegistryHost.parse(host));
    }

    private static String cause(TestReply reply) {
        return reply.json().at("/details/cause").asText();
    }

    @Test
    void aLoginIsVerifiedThenStoredEncryptedForItsOrgAlone() {
        TestReply refused = login(shop.org(), PASSWORD, true);
        assertThat(cause(refused)).isEqualTo("private_address");
        assertThat(refused.json().path("retryable").asBoolean()).isFalse();
        assertThat(allow("127.0.0.0/99").status()).isEqualTo(422);
        assertThat(allow(host).status()).isEqualTo(200);
        assertThat(cause(login(shop.org(), PASSWORD, false))).isEqualTo("untrusted_certificate");
        assertThat(cause(login(shop.org(), "wrong", true))).isEqualTo("auth");
        assertThat(list(shop.org())).isEmpty();

        TestReply created = login(shop.org(), PASSWORD, true);
        assertThat(created.status()).as(created.toString()).isEqualTo(201);
        assertThat(login(shop.org(), PASSWORD, true).receiptStatus()).isEqualTo("unchanged");
        assertThat(login(shop.org(), PASSWORD + "2", false).id()).isEqualTo(created.id());
        assertThat(stored(shop.org())).contains(new LoginSecret(USER, PASSWORD + "2", ca));
        assertThat(list(shop.org()).toString()).contains(USER).doesNotContain(PASSWORD);
        assertThat(server.everyColumn()).contains(host).doesNotContain(USER, PASSWORD);

        Shop other = shop.inAnotherOrg("other");
        assertThat(list(other.org())).isEmpty();
        assertThat(stored(other.org())).isEmpty();
        try (TestMember node = TestMember.enrolled(server, "node", "n1")) {
            RegistryCredentialsResponse unassigned = node.node()
                    .registryCredentials(RegistryCredentialsRequest.newBuilder()
                            .setRegistryHost(host)
                            .setRepository("app")
                            .build());
            assertThat(unassigned.getPassword()).isEmpty();
            assertThat(unassigned.getPublicOnly()).isTrue();
            assertThat(unassigned.getPrivateHostsList()).containsExactly(host);
        }

        String item = shop.org() + "/registry-logins/" + created.id();
        assertThat(shop.client().delete(item).receiptStatus()).isEqualTo("applied");
        assertThat(shop.client().delete(item).receiptStatus()).isEqualTo("unchanged");
        assertThat(stored(shop.org())).isEmpty();
        assertThat(login(shop.org(), PASSWORD, true).status()).isEqualTo(201);
    }

    @Test
    void aLoginSurvivesMasterKeyRotationAndIsDeletedWithItsOrg() throws IOException {
        allow(host);
        String org = "/v1/orgs/"
                + shop.client()
                        .post("/v1/orgs", Json.object().put("name", "brief"))
                        .id();
        assertThat(login(org, PASSWORD, true).status()).isEqualTo(201);
        String next = "mk_" + "1".repeat(26);

        changeKeys(keys -> keys.put("primary", next)
                .withObjectProperty("keys")
                .put(next, Base64.getEncoder().encodeToString(new byte[32])));
        TestNode.await("the login is rewrapped", () -> masterKeyIds().stream().allMatch(next::equals));
        changeKeys(keys -> keys.withObjectProperty("keys").retain(next));
        assertThat(stored(org)).contains(new LoginSecret(USER, PASSWORD, ca));

        assertThat(server.operator().delete(org).status()).isEqualTo(200);
        TestNode.await("the login is shredded", () -> stored(org).isEmpty());
    }

    private List<String> masterKeyIds() {
        return server.control()
                .store()
                .read(handle -> handle.createQuery(
                                "SELECT content FROM log.side_records WHERE kind IN ('wrapped_key', 'registry_login')")
                        .mapTo(byte[].class)
                        .map(content ->
                                Json.parse(content).path("master_key_id").asText())
                        .list());
    }

    private void changeKeys(Consumer<ObjectNode> change) throws IOException {
        Path file = server.dataDir().resolve("master.key");
        ObjectNode keys = (ObjectNode) Json.parse(Files.readAllBytes(file));
        change.accept(keys);
        Files.delete(file);
        Files.write(file, Json.bytes(keys));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
        server.restart();
    }
}
