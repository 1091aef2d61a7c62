package dev.vt.control.deploy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Releases in which a process has an image of its own. */
class ProcessImagesTest {
    private static final String DB_IMAGE = "registry.test/postgres:17";
    private static final String MANIFEST = Shop.MANIFEST + """
            [processes.db]
            image = "registry.test/postgres:17"
            resources.memory = "256Mi"
            """;

    @RegisterExtension
    final TestServer server = new TestServer();

    private Shop shop;
    private String digest;

    @BeforeEach
    void create() {
        shop = Shop.on(server);
        digest = server.images().put(DB_IMAGE, "17.1");
    }

    private JsonNode plan(String releaseId) {
        return shop.client()
                .post(shop.env() + "/plan", Json.object().put("release_id", releaseId))
                .json();
    }

    private String specHash(String process) {
        return server.control()
                .store()
                .read(handle -> handle.createQuery(
                                "SELECT spec_hash FROM groups WHERE env_id = :env AND process_type = :process")
                        .bind("env", shop.envId())
                        .bind("process", process)
                        .mapTo(String.class)
                        .one());
    }

    @Test
    void aReleasePinsEveryImageAndChangesWhenATagMoves() {
        String first = shop.released("one", MANIFEST);
        assertThat(shop.released("one", MANIFEST)).isEqualTo(first);

        server.images().put(DB_IMAGE, "17.2");

        assertThat(shop.released("one", MANIFEST)).isNotEqualTo(first);
        assertThat(shop.client()
                        .get(shop.org() + "/releases/" + first)
                        .json()
                        .at("/process_images/db/image_digest")
                        .asText())
                .isEqualTo(digest);
    }

    @Test
    void aDeployReplacesTheProcessOnlyWhenItsOwnImageChanges() {
        shop.deployed("one", MANIFEST);
        String db = specHash("db");
        String web = specHash("web");

        assertThat(plan(shop.released("two", MANIFEST)).path("changes"))
                .filteredOn(change -> change.path("kind").asText().equals("process"))
                .extracting(change ->
                        change.path("name").asText() + " " + change.path("op").asText())
                .containsExactly("db same", "web update");
        shop.deployed("two", MANIFEST);
        assertThat(specHash("db")).isEqualTo(db);
        assertThat(specHash("web")).isNotEqualTo(web);

        server.images().put(DB_IMAGE, "17.2");
        shop.deployed("two", MANIFEST);
        assertThat(specHash("db")).isNotEqualTo(db);
    }

    @Test
    void aDependentProcessKeepsRunningWhenItsDependencyIsReplaced() {
        String manifest = MANIFEST + "depends_on = [\"web\"]\n";
        shop.deployed("one", manifest);
        String before = specHash("db");

        shop.deployed("two", manifest);

        assertThat(specHash("db")).isEqualTo(before);
    }

    @Test
    void retentionSeesTheImageOfEveryProcess() {
        shop.released("one", MANIFEST);

        Set<String> digests = server.control().store().read(Releases::imageDigests);
        List<Releases.ImageUse> uses = server.control().store().read(handle -> Releases.images(handle, 1));

        assertThat(digests).contains(digest);
        assertThat(uses)
                .filteredOn(use -> use.digests().contains(digest))
                .singleElement()
                .matches(use -> use.recent() && use.imageRef().equals(DB_IMAGE));
    }

    @Test
    void aPlanWarnsOfImageDataThatNoVolumeHolds() {
        server.images().put(DB_IMAGE, "17.1", List.of("/data", "/logs"));
        String mounted = MANIFEST
                + "mounts = [{ volume = \"data\", path = \"/data\" }]\n[[volumes]]\nname = \"data\"\nsize = \"1Gi\"\n";

        assertThat(plan(shop.released("one", mounted)).path("warnings"))
                .satisfiesExactly(
                        first -> assertThat(first.asText()).contains("the image of db stores data in /logs"),
                        second -> assertThat(second.asText()).contains("the cluster has no backup store"));
    }
}
