package dev.vt.control.server.overview;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Queries;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestSites;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The lists that span an org or the cluster, which the console reads on its main pages. */
class ListCostTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    @Test
    void moreAppsAndSitesCostNoMoreQueries() {
        try (TestNode node = TestNode.on(server, "one")) {
            Shop shop = Shop.on(server);
            TestSites sites = TestSites.on(server);
            deploy(shop, "shop");
            sites.site("blog");
            await("the instance is planned", () -> node.running().size() == 1);
            Map<String, Integer> few = queries(shop.org());

            for (String name : List.of("two", "three")) {
                deploy(shop.another(name), name);
                sites.site(name);
            }

            assertThat(few.values()).allMatch(count -> count > 0);
            assertThat(queries(shop.org())).isEqualTo(few);
        }
    }

    @Test
    void theListsOfAnOrgEqualThoseOfItsEnvironmentsAndRespectGrants() {
        try (TestNode _ = TestNode.on(server, "one")) {
            Shop shop = Shop.on(server);
            Shop granted = shop.another("granted");
            Shop unused = shop.another("unused");
            deploy(shop, "shop");
            deploy(granted, "granted");
            deploy(shop.inAnotherOrg("foreign"), "foreign");
            TestClient owner = server.operator();

            JsonNode statuses = owner.get(shop.org() + "/env-statuses").json().path("items");
            assertThat(statuses)
                    .containsExactlyInAnyOrderElementsOf(Stream.of(shop, granted, unused)
                            .map(each -> owner.get(each.env() + "/status").json())
                            .toList());
            assertThat(owner.get(shop.env() + "/status").json().get("last_deploy_at"))
                    .isEqualTo(owner.get(shop.env() + "/deploys").json().at("/items/0/created_at"));
            assertThat(owner.get(unused.env() + "/status").json().has("last_deploy_at"))
                    .isFalse();
            assertThat(values(owner, shop.org() + "/envs", "id"))
                    .containsExactlyInAnyOrder(shop.envId(), granted.envId(), unused.envId());
            assertThat(values(owner, shop.org() + "/routes", "env_id"))
                    .containsExactlyInAnyOrder(shop.envId(), granted.envId());

            TestClient guest = People.guest(server, "guest@example.com", "readonly", granted.envId())
                    .console();
            assertThat(values(guest, shop.org() + "/envs", "id")).containsExactly(granted.envId());
            assertThat(values(guest, shop.org() + "/env-statuses", "id")).containsExactly(granted.envId());
            assertThat(values(guest, shop.org() + "/routes", "env_id")).containsExactly(granted.envId());
        }
    }

    private void deploy(Shop shop, String name) {
        String id = shop.deployed(
                name,
                Shop.MANIFEST.replace(
                        "hostname = \"shop.example.com\"", "kind = \"http\"\nhostname = \"" + name + ".home.arpa\""));
        await(
                "the deploy has succeeded",
                () -> text(shop.org() + "/deploys/" + id, "/status").equals("succeeded"));
        await(
                "the certificate exists",
                () -> !text(shop.env() + "/certificates", "/items/0/serial").isEmpty());
    }

    private String text(String path, String pointer) {
        return server.operator().get(path).json().at(pointer).asText("");
    }

    private Map<String, Integer> queries(String org) {
        return Stream.of("/v1/problems", "/v1/backup-status", org + "/env-statuses", org + "/site-versions")
                .collect(Collectors.toMap(path -> path, path -> Queries.countFor(server, path)));
    }

    private static List<String> values(TestClient client, String path, String field) {
        return client.get(path)
                .json()
                .path("items")
                .valueStream()
                .map(item -> item.path(field).asText())
                .toList();
    }
}
