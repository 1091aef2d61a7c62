package dev.vt.control.compute.instance;

import dev.vt.api.node.NodeHoldings;
import dev.vt.api.node.NodeHoldings.HeldInstance;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.view.InstanceStatus;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Updates the instances of a restored log with what their nodes have. Thread-safe. */
public final class RestoredInstances {
    /** The reason code of an instance that stopped after the backup, so that its node no longer has it. */
    private static final String MISSING = "missing_after_restore";

    private final StateReader state;
    private final Instances instances;

    public RestoredInstances(StateReader state, Instances instances) {
        this.state = state;
        this.instances = instances;
    }

    public boolean isKnown(String instanceId) {
        return instances.find(instanceId).isPresent();
    }

    /** Returns the instances that the log expects on the node. */
    private List<Instance> on(String nodeId) {
        return state.read(handle -> handle.createQuery(
                        "SELECT * FROM " + Instance.FROM + " WHERE node_id = :node AND status <> 'stopped' ORDER BY id")
                .bind("node", nodeId)
                .map((row, context) -> Instance.of(row))
                .list());
    }

    /**
     * Records the actual status of the node's instances. One that the node does not have is stopped, so that a finished task does not run again.
     *
     * @return whether all were recorded
     */
    public boolean align(String nodeId, NodeHoldings holdings, Instant now) {
        boolean recorded = true;
        for (Instance instance : on(nodeId)) {
            InstanceReport actual = holdings.instance(instance.id())
                    .map(held -> report(held, now))
                    .orElse(new InstanceReport(
                            instance.id(),
                            InstanceStatus.STOPPED,
                            MISSING,
                            null,
                            instance.bootId(),
                            instance.restartCount(),
                            null,
                            now));
            if (actual.status() != instance.status() && !holdings.unreadable().contains(instance.id())) {
                recorded &= instances.report(nodeId, actual) != Instances.Reported.REFUSED;
            }
        }
        return recorded;
    }

    private static InstanceReport report(HeldInstance held, Instant now) {
        return new InstanceReport(
                held.instanceId(),
                InstanceStatus.of(held.status()),
                held.reason(),
                null,
                held.bootId(),
                held.restartCount(),
                held.exitCode(),
                now);
    }

    /** Allocates the instance like another one of the same deploy, which supplies what the node does not know. */
    public void adopt(Draft draft, String nodeId, HeldInstance held) {
        String id = held.instanceId();
        Optional<Instance> found =
                held.hasVolumes() || instances.find(id).isPresent() ? Optional.empty() : sibling(held);
        if (found.isEmpty()) {
            draft.refuse(Problem.of(
                            ErrorCode.INVALID_STATE,
                            "instance " + id + " cannot be adopted: "
                                    + (held.hasVolumes()
                                            ? "it uses a volume"
                                            : "its deploy or task was lost in the restore"))
                    .withHint("repeat the deploy if it was lost, then: vt cluster orphans delete " + id));
            return;
        }
        Instance sibling = found.get();
        long overhead =
                state.read(handle -> handle.createQuery("SELECT overhead_bytes FROM instances_desired WHERE id = :id")
                        .bind("id", sibling.id())
                        .mapTo(Long.class)
                        .one());
        AggregateKey key = Instances.key(id);
        draft.expect(key, 0)
                .require(
                        new Precondition.Claim(Instances.ADDRESS_SCOPE, held.address(), key),
                        ErrorCode.ADDRESS_IN_USE,
                        "another workload has the address " + held.address());
        Stream.of(
                        new InstanceEvent.Allocated(
                                sibling.processType(),
                                nodeId,
                                sibling.driver(),
                                sibling.releaseId(),
                                sibling.secretsVersionId(),
                                sibling.deployId(),
                                sibling.groupSpecHash(),
                                held.address(),
                                new InstanceEvent.Reserved(
                                        sibling.cpuMillis(), sibling.memoryBytes(), overhead, sibling.diskBytes()),
                                List.of(),
                                null),
                        new InstanceEvent.StatusChanged(
                                InstanceStatus.of(held.status()),
                                null,
                                null,
                                held.bootId(),
                                held.restartCount(),
                                held.exitCode(),
                                draft.now()))
                .forEach(event -> draft.append(InstanceEvent.CODEC.encode(key, sibling.owner(), event)));
    }

    private Optional<Instance> sibling(HeldInstance held) {
        return state.read(handle -> handle.createQuery("SELECT * FROM " + Instance.FROM
                        + " WHERE env_id = :env AND process_type = :process AND group_spec_hash = :hash AND task_id IS NULL"
                        + " AND coalesce(deploy_id, '') = :deploy ORDER BY id DESC LIMIT 1")
                .bind("env", held.envId())
                .bind("process", held.processType())
                .bind("hash", held.groupSpecHash())
                .bind("deploy", Objects.requireNonNullElse(held.deployId(), ""))
                .map((row, context) -> Instance.of(row))
                .findOne());
    }
}
