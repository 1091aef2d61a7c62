package dev.vt.control.deploy.progress;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.compute.instance.InstanceReport;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.placement.FakeNode;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.kernel.Json;
import dev.vt.scheduler.view.InstanceStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** How deploys end when a process exits or cannot be placed. */
class DeployOutcomeTest {
    private static final String NEVER = Shop.MANIFEST + "[processes.web.restart]\npolicy = \"never\"\n";

    @RegisterExtension
    final TestServer server = new TestServer();

    private Shop shop;
    private FakeNode node;

    @BeforeEach
    void join() {
        shop = Shop.on(server);
        node = FakeNode.join(server, 1, 4_096);
    }

    private void until(String what, BooleanSupplier condition) {
        Instant deadline = Instant.now().plusSeconds(30);
        for (long head = server.control().store().head();
                !condition.getAsBoolean();
                head = server.control().store().head()) {
            assertThat(Instant.now()).as(what).isBefore(deadline);
            try {
                server.control().store().await(head + 1, Duration.ofMillis(200));
            } catch (InterruptedException e) {
                throw new AssertionError("interrupted", e);
            }
        }
    }

    private String nextInstance(Set<String> known) {
        until("a new instance", () -> !known.containsAll(node.plan().keySet()));
        return node.plan().keySet().stream()
                .filter(id -> !known.contains(id))
                .findFirst()
                .orElseThrow();
    }

    private void exit(String instance, InstanceStatus status, int code) {
        new Instances(server.control().store(), server.control().system())
                .report(
                        node.id(),
                        new InstanceReport(
                                instance, status, "exited", "code " + code, "boot_1", 0, code, Instant.EPOCH));
    }

    private JsonNode finished(String deployId) {
        String path = shop.org() + "/deploys/" + deployId;
        until(
                "the end of the deploy",
                () -> Set.of("succeeded", "failed")
                        .contains(shop.client().get(path).json().path("status").asText()));
        return shop.client().get(path).json();
    }

    private JsonNode process() {
        return shop.client().get(shop.env() + "/processes").json().at("/items/0");
    }

    @Test
    void aFinalExitWithAnErrorFailsTheDeployAndKeepsTheOldInstance() {
        String first = shop.deployed("one", NEVER);
        String old = nextInstance(Set.of());
        node.obey();
        finished(first);

        String second = shop.deployed("two", NEVER);
        String broken = nextInstance(Set.of(old));
        exit(broken, InstanceStatus.STOPPED, 1);

        JsonNode deploy = finished(second);
        assertThat(deploy.path("message").asText()).isEqualTo("start_failed:exited");
        assertThat(deploy.path("detail").asText()).contains(broken + " exited with code 1");
        JsonNode process = process();
        assertThat(process.path("ready").asInt()).isZero();
        assertThat(process.path("reason_code").asText()).isEqualTo("exited");
        assertThat(process.at("/failure/exit_code").asInt()).isEqualTo(1);
        assertThat(shop.client()
                        .get(shop.org() + "/instances/" + old)
                        .json()
                        .at("/desired/state")
                        .asText())
                .isEqualTo("running");
    }

    @Test
    void aFinalExitWithCodeZeroIsCompletedButNotReady() {
        String deploy = shop.deployed("one", NEVER);
        exit(nextInstance(Set.of()), InstanceStatus.STOPPED, 0);

        assertThat(finished(deploy).path("status").asText()).isEqualTo("succeeded");
        JsonNode process = process();
        assertThat(process.path("ready").asInt()).isZero();
        assertThat(process.path("completed").asInt()).isEqualTo(1);
        assertThat(process.at("/conditions/0/status").asBoolean()).isTrue();
    }

    @Test
    void retriesThatAreUsedUpFailTheDeployWithoutWaitingForReplacements() {
        String deploy = shop.deployed("one", NEVER.replace("never", "on-failure"));
        until(
                "rolling",
                () -> shop.client()
                        .get(shop.org() + "/deploys/" + deploy)
                        .json()
                        .path("status")
                        .asText()
                        .equals("rolling"));
        exit(nextInstance(Set.of()), InstanceStatus.FAILED, 7);

        assertThat(finished(deploy).path("detail").asText()).contains("exited with code 7");
        assertThat(process().at("/failure/exit_code").asInt()).isEqualTo(7);
    }

    @Test
    void planAndDeployRefuseAProcessThatFitsNoNode() {
        shop.confirmNone();
        String huge = Shop.MANIFEST.replace("256Mi", "64Gi");
        String release = shop.released("one", huge);

        TestReply plan = shop.client()
                .post(
                        shop.env() + "/plan",
                        Json.object().put("manifest", huge).put("image_ref", "registry.test/shop:one"));
        assertThat(plan.code()).isEqualTo("node_not_eligible");
        assertThat(plan.json().path("detail").asText()).startsWith("process web needs 65536 MiB of memory");
        assertThat(shop.deploy(release).code()).isEqualTo("node_not_eligible");

        FakeNode.join(server, 2, 128_000);
        assertThat(shop.deploy(release).status()).isEqualTo(202);
    }
}
