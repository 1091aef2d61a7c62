package dev.vt.control.fleet.node;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.NodePlan;
import dev.vt.control.cluster.config.ConfigEdits.Edit;
import dev.vt.control.cluster.config.section.KernelSection;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests when boot failures roll the kernel bundle back. */
class KernelRollbackTest {
    private static final String CONFIG = "/v1/cluster/config";
    private static final KernelSection NEW = new KernelSection("vtk-2", "vtk-1", 20, 10);

    @RegisterExtension
    static final TestServer server = new TestServer();

    private static JsonNode reported(String bundle, int boots, int failed) {
        return Json.object().put("wanted", bundle).put("boots", boots).put("failed_boots", failed);
    }

    private static Optional<String> next(KernelSection kernel, JsonNode... reported) {
        return KernelRollback.plan(kernel, List.of(reported)).map(Edit::value);
    }

    @Test
    void aTenthOfTwentyBootsOnAllNodesTogetherIsTooMany() {
        assertThat(next(NEW, reported("vtk-2", 10, 1), reported("vtk-2", 10, 1)))
                .contains("vtk-1");
        assertThat(next(NEW, reported("vtk-2", 21, 2))).isEmpty();
        assertThat(next(NEW, reported("vtk-2", 19, 19))).isEmpty();
    }

    @Test
    void otherBundlesDoNotCountAndTheFallbackHasNone() {
        assertThat(next(NEW, reported("vtk-1", 20, 20), Json.object())).isEmpty();
        assertThat(next(new KernelSection("vtk-1", "vtk-1", 20, 10), reported("vtk-1", 20, 20)))
                .isEmpty();
    }

    @Test
    void nodesAreToldOfTheDefaultAndOfItsRollback() {
        try (TestNode node = TestNode.on(server, "worker")) {
            assertThat(set("vtk-2/../../x").code()).isEqualTo("config_invalid");
            assertThat(set("vtk-2").status()).isEqualTo(200);
            await("the plan is updated", () -> planned(node).equals(Optional.of("vtk-2")));
            node.observes("{\"kernel\":" + reported("vtk-2", 20, 2) + "}");
            await("set back", () -> planned(node).isEmpty());
            JsonNode now = server.operator().get(CONFIG).json();
            assertThat(now.path("author_type").asText()).isEqualTo("system");
            assertThat(now.path("comment").asText()).isEqualTo("2 of 20 boots of vtk-2 failed");
            assertThat(now.at("/document/backup/volume_keep_last").asInt())
                    .as("nothing else is")
                    .isEqualTo(3);
        }
    }

    private static Optional<String> planned(TestNode node) {
        return Optional.ofNullable(node.plan()).map(NodePlan::kernelBundle);
    }

    private static TestReply set(String bundle) {
        ObjectNode body = Json.object();
        body.withObject("/document/kernel").put("bundle", bundle);
        body.withObject("/document/backup").put("volume_keep_last", 3);
        return server.operator().ifMatch(0).put(CONFIG, body);
    }
}
