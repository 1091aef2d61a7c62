package dev.vt.control.apps.registry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.control.apps.registrylogin.LoginVault;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.org.Orgs;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestServer;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.kernel.Json;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the repositories that an org created before it was renamed or deleted. */
class RenamedOrgTest {
    private static final String IMAGE = "127.0.0.1:8440/acme/web:1";
    private static final String LAYER = "x";
    private static final OciDigest DIGEST = OciDigest.of(LAYER.getBytes(UTF_8));
    private static final String MANIFEST = """
            {"schemaVersion":2,"config":{"digest":"%1$s","size":1},"layers":[{"digest":"%1$s","size":1}]}""".formatted(DIGEST);

    @RegisterExtension
    final TestServer server = new TestServer();

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    @Test
    void anOrgKeepsItsRepositoriesAndTheNextOwnerOfItsNameDoesNotGetThem() throws Exception {
        Shop shop = Shop.on(server);
        assertThat(send("POST", "acme/web/blobs/uploads/?digest=" + DIGEST, LAYER))
                .isEqualTo(201);
        assertThat(send("PUT", "acme/web/manifests/1", MANIFEST)).isEqualTo(201);
        TenantImages images = tenantImages();
        String digest = server.images().put(IMAGE, MANIFEST);

        assertThat(shop.client()
                        .patch(shop.org(), Json.object().put("name", "apex"))
                        .status())
                .isEqualTo(200);

        assertThat(images.resolve(new OrgScope(server.orgId()), IMAGE).digest()).isEqualTo(digest);
        assertThat(send("GET", "acme/web/manifests/1", "")).isEqualTo(200);
        assertThat(send("PUT", "acme/web/manifests/2", MANIFEST)).isEqualTo(201);
        assertThat(send("POST", "acme/new/blobs/uploads/?digest=" + DIGEST, LAYER))
                .isEqualTo(403);
        OrgScope next = new OrgScope(shop.client()
                .post("/v1/orgs", Json.object().put("name", "acme"))
                .id());
        assertThatThrownBy(() -> images.resolve(next, IMAGE))
                .hasMessageContaining("in this org's part of the registry");
        assertThat(send("PUT", "acme/web/manifests/3", MANIFEST))
                .as("a push to a name of another org of the caller")
                .isEqualTo(403);
        assertThat(send("GET", "acme/web/manifests/1", "")).isEqualTo(200);
    }

    @Test
    void theNextOwnerOfADeletedOrgsNameStartsWithEmptyRepositories() throws Exception {
        String orgId = server.orgId();
        TenantImages images = tenantImages();
        String digest = OciDigest.of(MANIFEST.getBytes(UTF_8)).toString();
        String pinned = "127.0.0.1:8440/acme/web@" + digest;
        server.images().put(pinned, MANIFEST);
        for (int round = 0; round < 3; round++) {
            assertThat(send("POST", "acme/web/blobs/uploads/?digest=" + DIGEST, LAYER))
                    .isEqualTo(201);
            assertThat(send("PUT", "acme/web/manifests/" + round, MANIFEST)).isEqualTo(201);
            assertThat(send("GET", "acme/web/manifests/0", "")).isEqualTo(round == 0 ? 200 : 404);
            assertThat(images.resolve(new OrgScope(orgId), pinned).digest()).isEqualTo(digest);

            assertThat(server.operator().delete("/v1/orgs/" + orgId).status()).isEqualTo(200);
            orgId = server.operator()
                    .post("/v1/orgs", Json.object().put("name", "acme"))
                    .id();

            for (String path : List.of("tags/list", "manifests/" + round, "manifests/" + digest, "blobs/" + DIGEST)) {
                assertThat(send("GET", "acme/web/" + path, "")).as(path).isEqualTo(404);
            }
            OrgScope next = new OrgScope(orgId);
            assertThatThrownBy(() -> images.resolve(next, pinned)).hasMessageContaining("has no image");
            assertThat(send("GET", "acme/web/manifests/" + digest, "", pullToken()))
                    .isEqualTo(200);
            assertThat(send("GET", "acme/web/blobs/" + DIGEST, "", pullToken())).isEqualTo(200);
        }
    }

    private String pullToken() {
        return new PullTokens(keys(), Clock.fixed(server.now(), ZoneOffset.UTC)).issue("acme/web");
    }

    private MasterKeyFile keys() {
        return MasterKeyFile.createIfAbsent(
                server.dataDir().resolve("master.key"), prefix -> prefix, new SecureRandom());
    }

    /** The test server is configured with port 0, so no reference names its own registry. This lookup opens no connection. */
    private TenantImages tenantImages() {
        StateReader state = server.control().store();
        SecureRandom random = new SecureRandom();
        MasterKeyFile keys = keys();
        Registries registries = new Registries(new Registries.Wiring(
                state,
                new Servers(state),
                "",
                new InetSocketAddress("127.0.0.1", 8440),
                true,
                RegistrySettings.NONE,
                new PullTokens(keys, Clock.systemUTC()),
                new LoginVault(state, keys, random),
                () -> "",
                List::of));
        return new TenantImages(
                state,
                server.images(),
                registries,
                id -> Optional.ofNullable(state.read(handle -> Orgs.namesById(handle, List.of(id)))
                        .get(id)));
    }

    private int send(String method, String path, String body) throws Exception {
        return send(method, path, body, server.bootstrapped().token());
    }

    private int send(String method, String path, String body, String token) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.origin() + "/v2/" + path))
                .header("authorization", "Bearer " + token)
                .header("content-type", method.equals("PUT") ? MediaTypes.OCI_MANIFEST : "application/octet-stream")
                .timeout(Duration.ofSeconds(30))
                .method(method, BodyPublishers.ofString(body))
                .build();
        return http.send(request, BodyHandlers.discarding()).statusCode();
    }
}
