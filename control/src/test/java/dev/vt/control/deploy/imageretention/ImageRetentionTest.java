package dev.vt.control.deploy.imageretention;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.registry.ReferencedBlobs;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.iam.orgpolicy.OrgPolicy;
import dev.vt.control.testing.DeletedDatabases;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobRef;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests retention from the push of an image to the rollback to its release. */
class ImageRetentionTest {
    private static final Duration PAST_GRACE = Duration.ofDays(1).plusMinutes(1);

    @RegisterExtension
    final TestServer server = new TestServer();

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    private int revision;

    @Test
    void oldReleaseLosesItsImageAfterAnAnnouncement() {
        Shop shop = Shop.on(server);
        shop.confirmNone();
        push("never-deployed");
        pushIndex("multi-platform");
        String first = release(shop, "one");
        String second = release(shop, "two");
        String third = release(shop, "three");
        try (TestNode _ = TestNode.on(server, "node-1")) {
            deploy(shop, first);
            deploy(shop, second);
            String last = deploy(shop, third);

            server.advance(PAST_GRACE);
            keepReleases(2);
            TestNode.await("announced", () -> conditions().contains("images_expiring"));
            assertThat(isStored("one")).isTrue();

            server.advance(PAST_GRACE);
            keepReleases(2);
            TestNode.await("freed", () -> !isStored("one"));
            assertThat(conditions()).doesNotContain("images_expiring");
            assertThat(List.of(
                            "two",
                            "three",
                            "never-deployed",
                            "multi-platform",
                            digest("child").toString()))
                    .allMatch(this::isStored);

            TestReply refused = rollBack(shop, last, first);
            assertThat(refused.json().path("code").asText()).isEqualTo("image_not_found");
            assertThat(refused.json().path("hint").asText()).contains("vt image push");
            assertThat(shop.client().get(shop.env() + "/deploys").json().path("items"))
                    .hasSize(3);

            keepReleases(3);
            TestNode.await("restored", () -> isStored(digest("one").toString()));
            server.advance(PAST_GRACE.multipliedBy(2));
            keepReleases(2);
            TestNode.await("freed again", () -> !isStored(digest("one").toString()));
            assertThat(referenced()).contains(digest("one"));
            server.advance(PAST_GRACE);
            assertThat(referenced())
                    .contains(digest("two"))
                    .doesNotContain(digest("one"), OciDigest.of("one".getBytes(UTF_8)));

            push("one");
            assertThat(rollBack(shop, last, first).status()).isEqualTo(202);
        }
    }

    @Test
    void aDeletedDatabaseRetainsItsImageAsLongAsItsBackups() {
        Shop shop = Shop.on(server);
        push("postgres");
        server.images().put("registry.test/acme/web:postgres", manifest("postgres"));
        String database = DeletedDatabases.create(server, shop, "registry.test/acme/web:postgres");
        release(shop, "one");
        release(shop, "two");

        server.advance(PAST_GRACE);
        keepReleases(1);
        TestNode.await("announced", () -> conditions().contains("images_expiring"));
        server.advance(PAST_GRACE);
        keepReleases(1);
        TestNode.await("freed", () -> !isStored("one"));
        assertThat(isStored("postgres")).isTrue();

        server.advance(Duration.ofDays(6));
        keepReleases(1);
        TestNode.await(
                "the backups expired",
                () -> !shop.client().get(database).json().path("backup").has("restorable_until"));
        keepReleases(1);
        TestNode.await("its image is freed", () -> !isStored("postgres"));
    }

    @Test
    void aReleaseThatAwaitsApprovalRetainsItsImage() {
        Shop shop = Shop.on(server);
        shop.confirmNone();
        shop.client().patch(shop.env(), Json.object().put("protected", true));
        shop.client().put(shop.org() + "/policy", RecordJson.write(new OrgPolicy(false, false, 0, List.of(), true)));
        ObjectNode body = Json.object().put("release_id", release(shop, "requested"));
        release(shop, "unused");
        release(shop, "newest");
        server.advance(PAST_GRACE);
        keepReleases(1);
        TestNode.await("announced", () -> conditions().contains("images_expiring"));

        server.advance(Duration.ofHours(13));
        body.set(
                "plan_hash",
                shop.client().post(shop.env() + "/plan", body).json().path("plan_hash"));
        assertThat(shop.client().post(shop.env() + "/deploy-approvals", body).status())
                .isEqualTo(201);
        server.advance(Duration.ofHours(13));
        keepReleases(1);
        TestNode.await("freed", () -> !isStored("unused"));
        assertThat(isStored("requested")).isTrue();
    }

    @Test
    void aDeletedOrgLosesEvenItsTaggedImages() {
        push("latest");
        assertThat(server.operator().delete("/v1/orgs/" + server.orgId()).status())
                .isEqualTo(200);
        server.operator().post("/v1/orgs", Json.object().put("name", "acme"));
        push("successor");

        server.advance(PAST_GRACE);
        keepReleases(1);
        TestNode.await("announced", () -> conditions().contains("images_expiring"));
        server.advance(PAST_GRACE);
        keepReleases(1);
        ReferencedBlobs blobs = new ReferencedBlobs(server.control().store());
        TestNode.await(
                "freed",
                () -> blobs.find(0, server.now().plus(PAST_GRACE)).stream()
                        .noneMatch(blob -> blob.digest().equals(digest("latest"))));
        assertThat(isStored("successor")).isTrue();
    }

    private static TestReply rollBack(Shop shop, String deployId, String releaseId) {
        return shop.client()
                .post(
                        shop.org() + "/deploys/" + deployId + "/rollbacks",
                        Json.object().put("release_id", releaseId));
    }

    private String release(Shop shop, String tag) {
        push(tag);
        server.images().put("registry.test/acme/web:" + tag, manifest(tag));
        return shop.release("registry.test/acme/web:" + tag, Shop.MANIFEST).id();
    }

    private static String deploy(Shop shop, String releaseId) {
        String id = shop.deploy(releaseId).id();
        TestNode.await(
                "deployed",
                () -> shop.client()
                        .get(shop.org() + "/deploys/" + id)
                        .json()
                        .path("status")
                        .asText()
                        .equals("succeeded"));
        return id;
    }

    /** A change of the configuration also wakes the reconciler. */
    private void keepReleases(int count) {
        ObjectNode body = Json.object();
        ObjectNode document = body.putObject("document");
        document.putObject("registry").put("keep_releases", count).put("keep_pushed_days", 1);
        document.putObject("retention").put("history_days", 100 + revision);
        TestReply set = server.operator().ifMatch(revision++).put("/v1/cluster/config", body);
        assertThat(set.status()).as(set.toString()).isEqualTo(200);
    }

    private List<String> conditions() {
        return server.operator().get("/v1/cluster").json().path("conditions").findValuesAsText("code");
    }

    /** Returns the content that a server would retain on its disk. */
    private List<OciDigest> referenced() {
        return new ReferencedBlobs(server.control().store())
                .find(0, server.now().minus(Duration.ofDays(1))).stream()
                        .map(BlobRef::digest)
                        .toList();
    }

    private boolean isStored(String reference) {
        return send("GET", "manifests/" + reference, "", MediaTypes.OCI_MANIFEST) == 200;
    }

    private void push(String tag) {
        push(tag, tag);
    }

    private void push(String content, String reference) {
        assertThat(send(
                        "POST",
                        "blobs/uploads/?digest=" + OciDigest.of(content.getBytes(UTF_8)),
                        content,
                        "application/octet-stream"))
                .isEqualTo(201);
        assertThat(send("PUT", "manifests/" + reference, manifest(content), MediaTypes.OCI_MANIFEST))
                .isEqualTo(201);
    }

    private void pushIndex(String tag) {
        push("child", digest("child").toString());
        String index = "{\"schemaVersion\":2,\"manifests\":[{\"digest\":\"" + digest("child") + "\",\"size\":1}]}";
        assertThat(send("PUT", "manifests/" + tag, index, MediaTypes.OCI_INDEX)).isEqualTo(201);
    }

    private static OciDigest digest(String content) {
        return OciDigest.of(manifest(content).getBytes(UTF_8));
    }

    private static String manifest(String content) {
        String descriptor = "{\"digest\":\"" + OciDigest.of(content.getBytes(UTF_8)) + "\",\"size\":1}";
        return "{\"schemaVersion\":2,\"config\":" + descriptor + ",\"layers\":[" + descriptor + "]}";
    }

    private int send(String method, String path, String body, String mediaType) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(server.origin() + "/v2/acme/web/" + path))
                .header("authorization", "Bearer " + server.bootstrapped().token())
                .header("content-type", mediaType)
                .timeout(Duration.ofSeconds(30))
                .method(method, BodyPublishers.ofString(body))
                .build();
        try {
            return http.send(request, BodyHandlers.discarding()).statusCode();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("the registry did not answer", e);
        }
    }
}
