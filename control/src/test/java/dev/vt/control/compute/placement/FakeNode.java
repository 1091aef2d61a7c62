package dev.vt.control.compute.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.Inventory;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.RunOnce;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.control.compute.instance.Backends;
import dev.vt.control.compute.instance.InstanceReport;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.instance.NodePlans;
import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.control.compute.workload.TaskCommands;
import dev.vt.control.crypto.masterkey.MasterKeyFile;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import dev.vt.kernel.SharedVolumes;
import dev.vt.scheduler.view.InstanceStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** An agent without VMs: it reads its plan and reports what a healthy node would. Used by the test's thread only. */
public final class FakeNode {
    private static final long MIB = 1L << 20;

    private final TestServer server;
    private final Instances instances;
    private final NodePlans plans;
    private final String id;
    private final List<String> log = new ArrayList<>();
    private final Set<String> failed = new HashSet<>();
    private boolean brokenImage;

    private FakeNode(TestServer server, String id) {
        this.server = server;
        this.id = id;
        this.instances =
                new Instances(server.control().store(), server.control().system());
        TaskCommands commands = new TaskCommands(
                server.control().store(), MasterKeyFile.open(server.dataDir().resolve("master.key")));
        this.plans = new NodePlans(
                server.control().store(), new EffectiveProcess(), commands::open, () -> Duration.ofSeconds(2));
    }

    /** Enrolled, confirmed and online. */
    public static FakeNode join(TestServer server, int ordinal, long memoryMib, Inventory.Pool... pools) {
        SystemMutations system = server.control().system();
        String[] id = new String[1];
        ObjectNode inventory = Json.object()
                .put("cpu_millis", 4_000)
                .put("memory_bytes", memoryMib * MIB)
                .put("disk_bytes", 100_000 * MIB)
                .put("arch", "amd64")
                .put("kvm", false);
        inventory
                .putArray("drivers")
                .addObject()
                .put("name", "sim")
                .put("overhead_bytes", 0)
                .put("max_disks", 8)
                .putArray("capabilities")
                .add(RunOnce.CAPABILITY)
                .add(SharedVolumes.BINDS_CAPABILITY)
                .add(SharedVolumes.CLIENT_CAPABILITY)
                .add(WorkloadSpec.Secrets.SUBSTITUTION_CAPABILITY);
        for (Inventory.Pool pool : pools) {
            inventory.withArrayProperty("pools").add(Json.toTree(pool));
        }
        applied(system.asSystem("test", draft -> {
            id[0] = draft.newId("node");
            ObjectNode payload = Json.object().put("name", "node-" + ordinal).put("token_id", draft.newId("etk"));
            payload.putObject("labels");
            payload.put("cert_fingerprint", "sha256:" + "0".repeat(64)).put("overlay_ipv6", "fd00:1:2::" + ordinal);
            payload.putArray("underlay");
            payload.set("inventory", inventory);
            payload.put("agent_version", "test");
            draft.append(new NewEvent(new AggregateKey("node", id[0]), "node.enrolled", Owner.NONE, payload));
        }));
        FakeNode node = new FakeNode(server, id[0]);
        node.become("active", "online");
        return node;
    }

    private static void applied(SystemMutations.Outcome outcome) {
        assertThat(outcome).isInstanceOf(SystemMutations.Outcome.Applied.class);
    }

    public String id() {
        return id;
    }

    public void become(String state, String health) {
        change(Json.object().put("state", state).put("health", health));
    }

    public void cutOff() {
        change(Json.object().put("state", "active").put("health", "suspect").put("reason_code", "region_unreachable"));
    }

    private void change(ObjectNode payload) {
        payload.putObject("signals");
        applied(server.control()
                .system()
                .asSystem(
                        "test",
                        draft -> draft.append(new NewEvent(
                                new AggregateKey("node", id), "node.state_changed", Owner.NONE, payload))));
    }

    /** Makes every later boot fail. */
    void breakImages() {
        brokenImage = true;
    }

    /** Every plan that was seen, as {@code instance desired}. */
    List<String> log() {
        return log;
    }

    public Map<String, NodePlan.Assignment> plan() {
        Map<String, NodePlan.Assignment> plan = new TreeMap<>();
        plans.of(id).forEach(assignment -> plan.put(assignment.instanceId(), assignment));
        return plan;
    }

    public WorkloadSpec workload(String instanceId) {
        return Objects.requireNonNull(
                Objects.requireNonNull(plan().get(instanceId)).workload());
    }

    /** Carries out the plan immediately. */
    public void obey() {
        plan().values().forEach(assignment -> {
            log.add(assignment.instanceId() + " " + assignment.desiredState());
            switch (assignment.desiredState()) {
                case RUNNING -> {
                    if (failed.contains(assignment.instanceId())) {
                        return;
                    }
                    if (brokenImage) {
                        report(assignment.instanceId(), InstanceStatus.FAILED, "image_pull_failed");
                    } else {
                        report(assignment.instanceId(), InstanceStatus.READY, null);
                    }
                }
                case DRAINING, STOPPED -> report(assignment.instanceId(), InstanceStatus.STOPPED, null);
                case PAUSED -> throw new IllegalStateException("no plan pauses an instance");
            }
        });
    }

    /** Whether the instance is a backend of any route. */
    public boolean isBackend(String instanceId) {
        return server.control().store().read(Backends::byRoute).values().stream()
                .flatMap(List::stream)
                .anyMatch(backend -> backend.instanceId().equals(instanceId));
    }

    /** Reports that the workload exited and is not restarted. */
    public void exit(String instanceId, int code) {
        InstanceReport report = new InstanceReport(
                instanceId, InstanceStatus.STOPPED, "exited", "code " + code, "boot_1", 0, code, server.now());
        assertThat(instances.report(id, report)).isEqualTo(Instances.Reported.APPENDED);
    }

    /** Reports a permanent failure. */
    void fail(String instanceId, String reason) {
        failed.add(instanceId);
        assertThat(report(instanceId, InstanceStatus.FAILED, reason)).isEqualTo(Instances.Reported.APPENDED);
    }

    Instances.Reported report(String instanceId, InstanceStatus status, @Nullable String reason) {
        return instances.report(
                id,
                new InstanceReport(
                        instanceId, status, reason, null, "boot_1", 0, null, Instant.parse("2026-01-01T00:00:00Z")));
    }
}
