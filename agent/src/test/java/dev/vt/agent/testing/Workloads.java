package dev.vt.agent.testing;

import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.node.WorkloadSpec.Health;
import dev.vt.api.node.WorkloadSpec.Lifecycle;
import dev.vt.api.node.WorkloadSpec.Secrets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An immutable builder of workloads and plans with test defaults. */
public record Workloads(
        String id,
        String repository,
        String digest,
        List<String> argv,
        Health health,
        Secrets secrets,
        Lifecycle lifecycle,
        String address,
        long memoryBytes,
        WorkloadSpec.Boot boot,
        List<WorkloadSpec.Mount> mounts) {
    public static final String CLUSTER = "clu_test";
    private static final String ENV = "env_1";
    public static final String NODE = "node_test";
    /** Unique to this JVM, because agents with real VMs share the host's routing table. */
    private static final String SUBNET =
            "fd00:7674:1:%x".formatted(0x8000 | (ProcessHandle.current().pid() & 0x7fff));
    /** The node's address, in the subnet of its instances. */
    public static final String NODE_ADDRESS = SUBNET + "::ffff";

    /** The network of a single node: no peers, and no instance can reach another. */
    private static final NodeNetwork NETWORK = new NodeNetwork(
            SUBNET + "::/64",
            NODE_ADDRESS,
            SUBNET + ":101::/80",
            new NodeNetwork.Settings(51820, 1420, 5, 3, 6, 5, 2, 10_000, 500),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of());

    private static final String DIGEST = "sha256:" + "0".repeat(64);

    public static Workloads of(String id) {
        return new Workloads(
                id,
                "registry.test/app",
                DIGEST,
                List.of("/bin/app"),
                null,
                null,
                new Lifecycle("TERM", 5, "always", 3, 2),
                SUBNET + "::" + Integer.toHexString(1 + (id.hashCode() & 0x7fff)),
                64L << 20,
                null,
                List.of());
    }

    public Workloads image(String newRepository, String newDigest) {
        return new Workloads(
                id, newRepository, newDigest, argv, health, secrets, lifecycle, address, memoryBytes, boot, mounts);
    }

    public Workloads argv(String... newArgv) {
        return new Workloads(
                id,
                repository,
                digest,
                List.of(newArgv),
                health,
                secrets,
                lifecycle,
                address,
                memoryBytes,
                boot,
                mounts);
    }

    public Workloads health(Health newHealth) {
        return new Workloads(
                id, repository, digest, argv, newHealth, secrets, lifecycle, address, memoryBytes, boot, mounts);
    }

    public Workloads tcpHealth(int port) {
        return health(new Health("tcp", port, null, 1, 1, 1, 1, 3));
    }

    public Workloads secrets(String version) {
        return secrets(new Secrets(true, version));
    }

    public Workloads secrets(Secrets delivery) {
        return new Workloads(
                id, repository, digest, argv, health, delivery, lifecycle, address, memoryBytes, boot, mounts);
    }

    public Workloads restart(String policy, int maxRetries, int backoffS) {
        return new Workloads(
                id,
                repository,
                digest,
                argv,
                health,
                secrets,
                new Lifecycle("TERM", 5, policy, maxRetries, backoffS),
                address,
                memoryBytes,
                boot,
                mounts);
    }

    public Workloads stopGrace(int seconds) {
        Lifecycle patient = new Lifecycle("TERM", seconds, "always", 3, 2);
        return new Workloads(
                id, repository, digest, argv, health, secrets, patient, address, memoryBytes, boot, mounts);
    }

    public Workloads sleepAfter(int seconds) {
        Lifecycle sleeping = new Lifecycle("TERM", 5, "always", 3, 2, false, seconds);
        return new Workloads(
                id, repository, digest, argv, health, secrets, sleeping, address, memoryBytes, boot, mounts);
    }

    public Workloads memory(long bytes) {
        return new Workloads(id, repository, digest, argv, health, secrets, lifecycle, address, bytes, boot, mounts);
    }

    public Workloads start(String start) {
        return boot(new WorkloadSpec.Boot(null, null, start));
    }

    public Workloads firmware(String firmware, String... sshKeys) {
        return boot(new WorkloadSpec.Boot(null, null, "snapshot", firmware, List.of(sshKeys), false, null));
    }

    private Workloads boot(WorkloadSpec.Boot newBoot) {
        return new Workloads(
                id, repository, digest, argv, health, secrets, lifecycle, address, memoryBytes, newBoot, mounts);
    }

    public Workloads mounts(WorkloadSpec.Mount... wanted) {
        return new Workloads(
                id, repository, digest, argv, health, secrets, lifecycle, address, memoryBytes, boot, List.of(wanted));
    }

    public WorkloadSpec spec() {
        return new WorkloadSpec(
                "v1",
                "org_1",
                "app_1",
                ENV,
                "web",
                id,
                "rel_1",
                null,
                "sha256:m",
                "sha256:g",
                "sha256:s-" + id,
                new WorkloadSpec.Image("app:v1", repository, null, digest, "linux", "amd64"),
                new WorkloadSpec.Process(argv, null, Map.of("GREETING", "hello"), null, List.of()),
                new WorkloadSpec.Resources(500, memoryBytes, 64L << 20, 1, 50),
                new WorkloadSpec.Network(address, "fe80::1", 1420, List.of(), List.of(), List.of()),
                health,
                secrets,
                mounts,
                lifecycle,
                boot);
    }

    /** Returns this workload as a standalone VM that should run. */
    public PlannedVm vm(String name, int runEpoch) {
        WorkloadSpec own = spec();
        WorkloadSpec unowned = new WorkloadSpec(
                "v1",
                "",
                "",
                "",
                name,
                id,
                "",
                null,
                "",
                "",
                own.specHash(),
                own.image(),
                new WorkloadSpec.Process(
                        own.process().argv(), null, own.process().vars(), "0", List.of()),
                own.resources(),
                own.network(),
                health,
                null,
                mounts,
                new Lifecycle("TERM", 5, "never", 0, 2),
                boot);
        return new PlannedVm(
                id, runEpoch, runEpoch, PlannedVm.DesiredState.RUNNING, runEpoch > 1, 5, List.of(), null, unowned);
    }

    /**
     * Returns an assignment to run, with the fields that a server derives from the manifest's ports, arguments and
     * secrets.
     */
    public Assignment running(
            WorkloadSpec.Process process, @Nullable Secrets delivery, WorkloadSpec.Startup startup, int... ports) {
        WorkloadSpec plain = spec();
        List<WorkloadSpec.Port> declared = IntStream.of(ports)
                .mapToObj(port -> new WorkloadSpec.Port("p" + port, port, "tcp"))
                .toList();
        return new Assignment(
                id,
                1,
                DesiredState.RUNNING,
                5,
                new WorkloadSpec(
                        WorkloadSpec.V2,
                        plain.orgId(),
                        plain.appId(),
                        plain.envId(),
                        plain.processType(),
                        id,
                        plain.releaseId(),
                        null,
                        plain.manifestHash(),
                        plain.groupSpecHash(),
                        plain.specHash(),
                        plain.image(),
                        process,
                        plain.resources(),
                        new WorkloadSpec.Network(address, "fe80::1", 1420, List.of(), List.of(), declared),
                        health,
                        delivery,
                        mounts,
                        lifecycle,
                        boot,
                        startup));
    }

    public Assignment running(WorkloadSpec.Startup startup, int... ports) {
        return running(spec().process(), secrets, startup, ports);
    }

    public Assignment running(long generation) {
        return new Assignment(id, generation, DesiredState.RUNNING, 5, spec());
    }

    public Assignment desired(long generation, DesiredState state) {
        return new Assignment(id, generation, state, 5, spec());
    }

    public static NodePlan plan(long cursor, Assignment... assignments) {
        return plan(cursor, false, assignments);
    }

    public static NodePlan plan(long cursor, boolean confirmMassStop, Assignment... assignments) {
        return plan(NODE, cursor, confirmMassStop, assignments);
    }

    public static NodePlan plan(String node, long cursor, boolean confirmMassStop, Assignment... assignments) {
        return plan(node, cursor, confirmMassStop, List.of(), List.of(), assignments);
    }

    public static NodePlan plan(
            String node,
            long cursor,
            boolean confirmMassStop,
            List<PlannedVolume> volumes,
            List<VolumeJob> jobs,
            Assignment... assignments) {
        return plan(node, cursor, confirmMassStop, volumes, jobs, List.of(), assignments);
    }

    /** Returns the plan with these log forwarders. */
    public static NodePlan forwarding(NodePlan plan, NodePlan.LogForwarder... forwarders) {
        return logging(plan, List.of(), List.of(forwarders));
    }

    /** Returns the plan with log redaction disabled for all instances. */
    public static NodePlan unredacted(NodePlan plan) {
        return logging(plan, List.of(ENV), List.of());
    }

    private static NodePlan logging(NodePlan plan, List<String> unredacted, List<NodePlan.LogForwarder> forwarders) {
        return new NodePlan(
                plan.specVersion(),
                plan.clusterId(),
                plan.nodeId(),
                plan.planId(),
                plan.cursorEventId(),
                plan.createdAt(),
                plan.instances(),
                plan.confirmMassStop(),
                plan.volumes(),
                plan.jobs(),
                null,
                plan.vms(),
                plan.network(),
                plan.logDays(),
                unredacted,
                forwarders,
                plan.kernelBundle(),
                0);
    }

    /** Returns a plan with standalone VMs and no instances. */
    public static NodePlan vms(String node, long cursor, PlannedVm... vms) {
        return plan(node, cursor, false, List.of(), List.of(), List.of(vms));
    }

    public static NodePlan plan(
            String node,
            long cursor,
            boolean confirmMassStop,
            List<PlannedVolume> volumes,
            List<VolumeJob> jobs,
            List<PlannedVm> vms,
            Assignment... assignments) {
        return new NodePlan(
                "v1",
                CLUSTER,
                node,
                "plan_" + cursor,
                cursor,
                "2026-11-21T10:00:00Z",
                List.of(assignments),
                confirmMassStop,
                volumes,
                jobs,
                null,
                vms,
                NETWORK,
                Map.of(),
                List.of(),
                List.of(),
                null,
                0);
    }
}
