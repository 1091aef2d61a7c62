package dev.vt.control.fleet.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.ConfigDocuments;
import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.control.cluster.membership.ClusterFeature;
import dev.vt.control.cluster.store.ControlStore;
import dev.vt.control.fleet.node.NodeState.Health;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.kernel.Json;
import dev.vt.testkit.TestBatch;
import dev.vt.testkit.TestLog;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class NodeMonitorTest {
    @RegisterExtension
    final TestLog log = TestLog.of(
            ProjectionSet.core(new NodeProjection()),
            EventSchemas.builder()
                    .resource(NodeFeature.class, "node.events.json")
                    .resource(ClusterFeature.class, "cluster.events.json")
                    .build());

    private final ControlStore store = new ControlStore();
    private final Set<String> connected = new HashSet<>();
    private final Set<String> elsewhere = new HashSet<>();
    private DetectionSection detection = ClusterConfig.DEFAULT.detection();
    private Nodes nodes;
    private Heartbeats heartbeats;
    private NodeConditions conditions;
    private NodeMonitor monitor;

    @BeforeEach
    void open() {
        store.open(log::store);
        log.append(log.batch()
                .event(
                        "cluster",
                        log.ids().next("cls"),
                        "cluster.leader_changed",
                        Json.object().put("server_id", log.ids().next("srv")).put("epoch", 1)));
        nodes = new Nodes(
                store, new SystemMutations(log.store().log(), () -> OptionalLong.of(1), log.clock(), log.ids()));
        heartbeats = new Heartbeats(log.clock(), () -> detection);
        conditions = new NodeConditions(log.clock(), heartbeats, () -> detection);
        monitor = new NodeMonitor(
                nodes, heartbeats, conditions, connected::contains, elsewhere::contains, () -> detection, log.clock());
    }

    /** Creates an active node that has just sent a heartbeat. */
    private String node(int ordinal) {
        String id = enrolled(ordinal);
        nodes.confirm(id);
        connected.add(id);
        beat(id);
        return id;
    }

    private String enrolled(int ordinal) {
        String id = log.ids().next("node");
        TestBatch batch = log.batch();
        NodeEvent.Enrolled enrolled = new NodeEvent.Enrolled(
                "node-" + ordinal,
                "etk_1",
                null,
                Map.of(),
                null,
                "00",
                OverlayAddresses.node("fd00:1:2::/48", ordinal),
                List.of(),
                Inventories.parse(Json.bytes(Json.object()
                        .put("cpu_millis", 1000)
                        .put("memory_bytes", 1L << 33)
                        .put("disk_bytes", 1)
                        .put("arch", "amd64")
                        .put("kvm", false)
                        .set("drivers", Json.array()))),
                "1");
        NewEvent event = Nodes.encode(id, enrolled);
        log.append(batch.event(event));
        return id;
    }

    private void beat(String id) {
        heartbeats.heartbeat(id, log.clock().instant(), 0, Json.object());
    }

    private Health after(String id, Duration silence) {
        log.clock().advance(silence);
        monitor.reconcile();
        return nodes.find(id).orElseThrow().health();
    }

    @Test
    void silenceMakesANodeSuspectAndThenOffline() {
        String id = node(1);
        connected.remove(id);

        assertThat(after(id, Duration.ofMillis(14_999))).isEqualTo(Health.ONLINE);
        assertThat(after(id, Duration.ofMillis(1))).isEqualTo(Health.SUSPECT);
        assertThat(after(id, Duration.ofSeconds(44))).isEqualTo(Health.SUSPECT);
        assertThat(after(id, Duration.ofSeconds(1))).isEqualTo(Health.OFFLINE);
        // enrolled, confirmed, suspect, offline: one event per change
        assertThat(nodes.find(id).orElseThrow().row().resourceVersion()).isEqualTo(4);
    }

    @Test
    void aFencedNodeThatReturnsIsNoLongerFenced() {
        String id = node(1);
        connected.remove(id);
        assertThat(after(id, Duration.ofMinutes(1))).isEqualTo(Health.OFFLINE);
        nodes.observe(id, new NodeCommand.Fence("usr_1"));
        assertThat(nodes.find(id).orElseThrow().fenced()).isTrue();

        for (int i = 0; i < detection.heartbeatsToReturn(); i++) {
            beat(id);
        }
        assertThat(after(id, Duration.ZERO)).isEqualTo(Health.ONLINE);
        assertThat(nodes.find(id).orElseThrow().fenced()).isFalse();
    }

    @Test
    void theTimeoutsFollowTheActiveConfiguration() {
        String id = node(1);
        connected.remove(id);
        assertThat(after(id, Duration.ofSeconds(10))).isEqualTo(Health.ONLINE);

        detection = ConfigDocuments.of("""
                        {"detection": {"suspect_after_seconds": 8, "offline_after_seconds": 40}}""").detection();

        assertThat(after(id, Duration.ZERO)).isEqualTo(Health.SUSPECT);
        assertThat(after(id, Duration.ofSeconds(29))).isEqualTo(Health.SUSPECT);
        assertThat(after(id, Duration.ofSeconds(1))).isEqualTo(Health.OFFLINE);
    }

    @Test
    void offlineNeedsASecondSignal() {
        String id = node(1);
        assertThat(after(id, Duration.ofSeconds(90))).isEqualTo(Health.SUSPECT);
    }

    @Test
    void aNodeThatAnotherServerHearsIsNotOffline() {
        String id = node(1);
        connected.remove(id);
        elsewhere.add(id);
        assertThat(after(id, Duration.ofMinutes(5))).isEqualTo(Health.SUSPECT);
        elsewhere.remove(id);
        assertThat(after(id, Duration.ZERO)).isEqualTo(Health.OFFLINE);
    }

    @Test
    void aMachineThatEnrolledAndNeverCameIsGivenUp() {
        String id = enrolled(1);
        log.clock().advance(Duration.ofMinutes(9));
        assertThat(monitor.reconcile().changed()).isZero();
        log.clock().advance(Duration.ofMinutes(1));
        assertThat(monitor.reconcile().changed()).isEqualTo(1);
        assertThat(monitor.reconcile().changed()).as("reported once").isZero();
        Node stuck = nodes.find(id).orElseThrow();
        assertThat(stuck.state()).isEqualTo(NodeState.Admission.ENROLLED);
        assertThat(stuck.reasonCode()).isEqualTo("enrolment_stuck");
        log.clock().advance(Duration.ofMinutes(50));
        monitor.reconcile();
        assertThat(nodes.find(id).orElseThrow().state()).isEqualTo(NodeState.Admission.REVOKED);
        assertThat(monitor.reconcile().changed()).isZero();
    }

    @Test
    void aMachineThatComesLateIsTaken() {
        String id = enrolled(1);
        log.clock().advance(Duration.ofMinutes(20));
        monitor.reconcile();
        nodes.confirm(id);
        log.clock().advance(Duration.ofHours(2));
        monitor.reconcile();
        assertThat(nodes.find(id).orElseThrow().state()).isEqualTo(NodeState.Admission.ACTIVE);
    }

    @Test
    void aNodeReturnsAfterThreeHeartbeats() {
        String id = node(1);
        after(id, Duration.ofSeconds(20));
        for (int heartbeats = 1; heartbeats <= 3; heartbeats++) {
            assertThat(after(id, Duration.ZERO)).isEqualTo(Health.SUSPECT);
            log.clock().advance(Duration.ofSeconds(5));
            beat(id);
        }
        assertThat(after(id, Duration.ZERO)).isEqualTo(Health.ONLINE);
    }

    @Test
    void aNewLeaderGivesEveryNodeAFreshMinute() {
        String id = node(1);
        log.clock().advance(Duration.ofHours(1));
        heartbeats = new Heartbeats(log.clock(), () -> detection);
        conditions = new NodeConditions(log.clock(), heartbeats, () -> detection);
        monitor = new NodeMonitor(
                nodes, heartbeats, conditions, connected::contains, elsewhere::contains, () -> detection, log.clock());
        connected.remove(id);

        assertThat(after(id, Duration.ofSeconds(14))).isEqualTo(Health.ONLINE);
        assertThat(after(id, Duration.ofSeconds(30))).isEqualTo(Health.SUSPECT);
        assertThat(after(id, Duration.ofSeconds(16))).isEqualTo(Health.OFFLINE);
    }

    @Test
    void massSuspicionMarksOnlyFencedNodesOffline() {
        List<String> all = List.of(node(1), node(2), node(3));
        connected.clear();
        log.clock().advance(Duration.ofSeconds(70));
        beat(all.get(2));
        monitor.reconcile();

        assertThat(conditions.massSuspicion("")).isTrue();
        assertThat(nodes.find(all.get(0)).orElseThrow().health()).isEqualTo(Health.SUSPECT);
        assertThat(nodes.find(all.get(1)).orElseThrow().health()).isEqualTo(Health.SUSPECT);
        assertThat(nodes.find(all.get(2)).orElseThrow().health()).isEqualTo(Health.ONLINE);

        // Only an operator can end the suspicion of nodes that are really dead.
        nodes.observe(all.get(2), new NodeCommand.Fence("usr_1", null, true));
        nodes.observe(all.get(0), new NodeCommand.Fence("usr_1", null, true));
        monitor.reconcile();
        assertThat(nodes.all()).filteredOn(Node::fenced).extracting(Node::id).containsExactly(all.get(0));
        assertThat(nodes.find(all.get(0)).orElseThrow().health()).isEqualTo(Health.OFFLINE);
    }

    @Test
    void threeChangesInTenMinutesAreFlapping() {
        String id = node(1);
        for (int i = 0; i < 3; i++) {
            conditions.changed(id);
        }
        assertThat(conditions.flapping(id)).isTrue();
        log.clock().advance(Duration.ofMinutes(10));
        assertThat(conditions.flapping(id)).isFalse();
    }

    @Test
    void aClockThatIsOffByMoreThanFiveSecondsIsSkew() {
        String id = node(1);
        assertThat(conditions.clockSkew(id)).isFalse();
        heartbeats.heartbeat(id, log.clock().instant().minusSeconds(6), 0, Json.object());
        assertThat(conditions.clockSkew(id)).isTrue();
    }
}
