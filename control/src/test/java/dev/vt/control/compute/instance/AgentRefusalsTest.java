package dev.vt.control.compute.instance;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestServer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class AgentRefusalsTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    @Test
    void aRefusalIsShownForTheInstancesThatItAffects() {
        try (TestNode node = TestNode.on(server, "one")) {
            Shop shop = Shop.on(server);
            shop.deployed("one", Shop.MANIFEST);
            await("ready", () -> instance(shop).path("status").asText().equals("ready"));
            String id = instance(shop).path("id").asText();

            node.observes("{\"conditions\":{\"spec_changed\":\"inst_other " + id + "\"}}");
            await("listed", () -> fixes().equals(List.of("vt instances restart " + id)));
            assertThat(instance(shop).path("reason_code").asText()).isEqualTo("spec_changed");

            node.observes("{\"conditions\":{\"spec_changed\":\"inst_other\",\"plan_refused\":\"network\"}}");
            node.startsInstancesAs("allocated");
            Shop waiting = shop.another("blog");
            waiting.deployed("two", Shop.MANIFEST.replace("shop.", "blog."));
            await("listed", () -> fixes().equals(List.of("as an operator: vt nodes describe " + node.id())));
            assertThat(instance(waiting).path("reason_code").asText()).isEqualTo("plan_refused");
            assertThat(instance(shop).path("reason_code").isNull()).isTrue();
        }
    }

    private static JsonNode instance(Shop shop) {
        return shop.client().get(shop.env() + "/instances").json().at("/items/0");
    }

    private List<String> fixes() {
        return server.operator()
                .get("/v1/problems")
                .json()
                .path("items")
                .valueStream()
                .filter(problem -> problem.path("code").asText().equals("instance_refused"))
                .map(problem -> problem.path("fix").asText().replaceFirst(" --org .*", ""))
                .toList();
    }
}
