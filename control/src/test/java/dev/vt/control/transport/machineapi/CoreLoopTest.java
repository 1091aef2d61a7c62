package dev.vt.control.transport.machineapi;

import static dev.vt.control.testing.TestNode.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.edge.EdgeTable;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.proto.FetchSecretsRequest;
import dev.vt.api.proto.FromEdge;
import dev.vt.api.proto.ToEdge;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestMember;
import dev.vt.control.testing.TestNode;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestStream;
import dev.vt.kernel.Json;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Deploy → placement → plan → status → edge table, with an agent and an edge in memory and everything else real. */
class CoreLoopTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    private static final AtomicInteger NAMES = new AtomicInteger();

    private Shop shop;
    private String hostname;
    private String manifest;
    private TestNode node;
    private TestMember edge;

    @BeforeEach
    void join() {
        shop = Shop.on(server);
        hostname = "shop-" + NAMES.incrementAndGet() + ".example.com";
        manifest = Shop.MANIFEST.replace("shop.example.com", hostname);
        node = TestNode.on(server, "worker-" + NAMES.incrementAndGet());
        edge = TestMember.enrolled(server, "edge", "edge-" + NAMES.incrementAndGet());
    }

    @AfterEach
    void leave() {
        node.close();
        edge.close();
    }

    private String deployStatus(String deployId) {
        return shop.client()
                .get(shop.org() + "/deploys/" + deployId)
                .json()
                .path("status")
                .asText();
    }

    private void awaitDeployed(String deployId) {
        await(
                "deploy succeeded, now " + deployStatus(deployId),
                () -> deployStatus(deployId).equals("succeeded"));
    }

    /** Waits for a table in which the test's route has this many backends, and returns the route. */
    private EdgeTable.Route routeWith(TestStream<FromEdge, ToEdge> stream, int backends) {
        for (int i = 0; i < 100; i++) {
            EdgeTable table = Json.read(stream.next().getTableJson().toByteArray(), EdgeTable.class);
            for (EdgeTable.Route route : table.routes()) {
                if (hostname.equals(route.hostname()) && route.backends().size() == backends) {
                    return route;
                }
            }
        }
        throw new AssertionError("no table with " + backends + " backends");
    }

    @Test
    void aDeployReachesTheNodeAndTheEdge() {
        TestStream<FromEdge, ToEdge> tables = edge.follow();
        String deploy = shop.deployed("one", manifest);

        awaitDeployed(deploy);
        NodePlan plan = Objects.requireNonNull(node.plan());
        assertThat(plan.instances()).hasSize(1);
        NodePlan.Assignment assignment = plan.instances().getFirst();
        WorkloadSpec spec = Objects.requireNonNull(assignment.workload());
        assertThat(spec.image().digest()).startsWith("sha256:");
        assertThat(spec.network().address())
                .startsWith(node.member().identity().getAddressBlock().replace("::/80", ":"));

        EdgeTable.Route route = routeWith(tables, 1);
        assertThat(route.kind()).isEqualTo("tls_passthrough");
        assertThat(route.backends())
                .containsExactly(new EdgeTable.Backend(
                        assignment.instanceId(), spec.network().address(), 8443));
        await("acknowledged", node::acknowledgedAll);
    }

    @Test
    void scalingDownStopsAllInstancesOfANode() {
        awaitDeployed(shop.deployed("one", manifest.replace("256Mi", "128Mi")));
        for (int count : List.of(8, 0)) {
            ObjectNode body = Json.object();
            body.putArray("scales").addObject().put("process_type", "web").put("desired", count);
            assertThat(shop.client().patch(shop.env() + "/scale", body).status())
                    .isEqualTo(200);
            await(
                    count + " instances in the plan",
                    () -> Objects.requireNonNull(node.plan()).instances().size() == count);
        }
        assertThat(Objects.requireNonNull(node.plan()).confirmMassStop()).isFalse();
    }

    @Test
    void anInstanceThatIsNotReadyAnyMoreLeavesTheTable() {
        TestStream<FromEdge, ToEdge> tables = edge.follow();
        awaitDeployed(shop.deployed("one", manifest));
        routeWith(tables, 1);

        node.report(node.running().getFirst(), "booting");
        routeWith(tables, 0);
        node.report(node.running().getFirst(), "ready");
        routeWith(tables, 1);
    }

    @Test
    void aNewVersionReplacesTheOldOne() {
        awaitDeployed(shop.deployed("one", manifest));
        String old = node.running().getFirst();

        awaitDeployed(shop.deployed("two", manifest));

        await(
                "the old one is gone",
                () -> node.running().size() == 1 && !node.running().contains(old));
    }

    @Test
    void agentAndServerRestartsPreserveState() {
        awaitDeployed(shop.deployed("one", manifest));
        List<String> running = node.running();

        node.disconnect();
        node = node.restarted();
        await("the same plan", () -> node.running().equals(running));

        node.disconnect();
        String id = node.id();
        server.restart();
        assertThat(server.operator().get("/v1/nodes/" + id).json().path("state").asText())
                .isEqualTo("active");
    }

    @Test
    void nodesHearHowLongLogsAreKept() {
        ObjectNode days = Json.object().put("log_days", 14);
        assertThat(shop.client()
                        .patch(shop.env(), days)
                        .resource()
                        .path("log_days")
                        .asInt())
                .isEqualTo(14);
        assertThat(shop.client()
                        .patch(shop.env(), Json.object().put("log_days", 31))
                        .code())
                .isEqualTo("invalid_argument");
        await("the plan is updated", () -> {
            NodePlan plan = node.plan();
            return plan != null && plan.logDays().equals(Map.of(shop.envId(), 14));
        });
        assertThat(shop.client()
                        .patch(shop.env(), Json.object().put("log_redaction", false))
                        .resource()
                        .path("log_redaction")
                        .asBoolean(true))
                .isFalse();
        await("log redaction is off in the plan", () -> {
            NodePlan plan = node.plan();
            return plan != null && plan.unredactedLogs().equals(List.of(shop.envId()));
        });
    }

    /**
     * Every node forwards logs, so every node may fetch the forwarder's credentials, but none of the environment's
     * other secrets (ADR 151).
     */
    @Test
    void nodesHearWhereLogsGoAndGetTheCredentialsForItAlone() {
        ObjectNode secrets = Json.object();
        ObjectNode values = secrets.putObject("set");
        for (String key : List.of("SIEM_EU_HEADERS", "DATABASE_URL")) {
            values.putObject(key)
                    .put(
                            "base64",
                            Base64.getEncoder().encodeToString((key + "-canary").getBytes(StandardCharsets.UTF_8)));
        }
        String version = shop.client()
                .patch(shop.env() + "/secrets", secrets)
                .resource()
                .path("version_id")
                .asText();
        FetchSecretsRequest request = FetchSecretsRequest.newBuilder()
                .setInstanceId(NodePlan.LogForwarder.holder("siem-eu"))
                .setVersionId(version)
                .build();
        assertThatExceptionOfType(StatusRuntimeException.class)
                .as("nothing is forwarded with them yet")
                .isThrownBy(() -> node.member().node().fetchSecrets(request));

        ObjectNode config = Json.object();
        config.putObject("document")
                .putObject("logs")
                .putArray("forwarders")
                .add("siem-eu=https://siem.example.com/v1/logs " + shop.envId())
                .add("archive=file");
        assertThat(server.operator()
                        .ifMatch(0)
                        .put("/v1/cluster/config", config)
                        .status())
                .isEqualTo(200);

        await("the plan is updated", () -> {
            NodePlan plan = node.plan();
            return plan != null
                    && plan.logForwarders()
                            .equals(List.of(
                                    new NodePlan.LogForwarder("siem-eu=https://siem.example.com/v1/logs", version),
                                    new NodePlan.LogForwarder("archive=file", null)));
        });
        assertThat(node.member().node().fetchSecrets(request).getCanonicalFile().toStringUtf8())
                .isEqualTo("# VT_SECRETS_V1\nSIEM_EU_HEADERS=SIEM_EU_HEADERS-canary\n");
    }

    @Test
    void secretsGoToTheNodeThatHoldsTheInstanceAndToNoOther() {
        ObjectNode secrets = Json.object();
        secrets.putObject("set")
                .putObject("API_KEY")
                .put("base64", Base64.getEncoder().encodeToString("canary-6d1f0c".getBytes(StandardCharsets.UTF_8)));
        assertThat(shop.client().patch(shop.env() + "/secrets", secrets).status())
                .isEqualTo(200);
        String deploy = shop.deploy(shop.released("one", manifest + "[processes.web.secrets]\nrequired = true\n"))
                .id();
        awaitDeployed(deploy);
        NodePlan.Assignment assignment =
                Objects.requireNonNull(node.plan()).instances().getFirst();
        String version = Objects.requireNonNull(Objects.requireNonNull(
                        Objects.requireNonNull(assignment.workload()).secrets())
                .versionId());
        FetchSecretsRequest request = FetchSecretsRequest.newBuilder()
                .setInstanceId(assignment.instanceId())
                .setVersionId(version)
                .build();

        assertThat(node.member().node().fetchSecrets(request).getCanonicalFile().toStringUtf8())
                .contains("API_KEY=canary-6d1f0c");
        try (TestMember other = TestMember.enrolled(server, "node", "other-" + NAMES.incrementAndGet())) {
            StatusRuntimeException refused = catchThrowableOfType(
                    StatusRuntimeException.class, () -> other.node().fetchSecrets(request));
            assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
        }
        assertThat(new String(server.operator().get("/metrics").body(), StandardCharsets.UTF_8))
                .contains(
                        "vt_master_key_ok 1", "vt_secret_delivery_seconds_count{reason=\"none\",result=\"delivered\"}");
        JsonNode events = shop.client().get(shop.org() + "/events?limit=1000").json();
        assertThat(events.toString())
                .doesNotContain("canary-6d1f0c")
                .contains("\"action\":\"secret.deliver\"", "\"decision\":\"deny\"", "\"decision\":\"allow\"");
    }
}
