package dev.vt.control.compute.instance;

import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.transport.machineapi.InstanceDirectory;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.scheduler.view.InstanceStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The facade for instances: queries for other packages, and the intake of node reports. Thread-safe. */
public final class Instances implements InstanceDirectory {
    /** The event of a task that also deletes its instance, named by {@code instance_id}, from the views. */
    public static final String TASK_PRUNED = "task.pruned";

    public static final String ADDRESS_SCOPE = "overlay_address";

    private static final Logger log = LoggerFactory.getLogger(Instances.class);
    private static final int MAX_DETAIL = 512;
    private static final int MAX_LISTED = 200;

    private final StateReader state;
    private final SystemMutations mutations;

    public Instances(StateReader state, SystemMutations mutations) {
        this.state = state;
        this.mutations = mutations;
    }

    public static AggregateKey key(String id) {
        return new AggregateKey("instance", id);
    }

    /** The outcome of a report. The node must resend only a {@code REFUSED} one. */
    public enum Reported {
        APPENDED,
        /** The report matches the stored status. */
        KNOWN,
        /** The instance is not on this node, or has already stopped. */
        IGNORED,
        /** The event could not be appended. */
        REFUSED
    }

    public Optional<Instance> find(String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM " + Instance.FROM + " WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> Instance.of(row))
                .findOne());
    }

    /** @throws ProblemException {@code not_found} if the org has no instance with this id */
    public Instance require(OrgScope org, String id) {
        return find(id).filter(instance -> org.orgId().equals(instance.row().orgId()))
                .orElseThrow(Refusals::notFound);
    }

    /** A node on which a process should have a running instance. */
    public record Location(String envId, String processType, String nodeId) {}

    /** Returns where all processes run, without tasks. */
    public static List<Location> locations(Handle handle) {
        return handle.createQuery("SELECT DISTINCT env_id, process_type, node_id FROM " + Instance.FROM
                        + " WHERE task_id IS NULL AND desired_state = 'running' AND status <> 'stopped'")
                .map((row, context) ->
                        new Location(row.getString("env_id"), row.getString("process_type"), row.getString("node_id")))
                .list();
    }

    /** Returns the releases of the instances that have not stopped. */
    public static Set<String> releaseIds(Handle handle) {
        return handle.createQuery("SELECT DISTINCT release_id FROM " + Instance.FROM + " WHERE status <> 'stopped'")
                .mapTo(String.class)
                .set();
    }

    /** Whether an instance that has not stopped was given this version of the secrets. */
    public boolean useSecrets(String versionId) {
        return state.read(handle -> handle.createQuery("SELECT EXISTS (SELECT 1 FROM " + Instance.FROM
                        + " WHERE secrets_version_id = :version AND status <> 'stopped')")
                .bind("version", versionId)
                .mapTo(Boolean.class)
                .one());
    }

    @Override
    public Optional<Entry> find(String orgId, String instanceId) {
        return find(instanceId)
                .filter(instance -> orgId.equals(instance.row().orgId()))
                .map(Instances::entry);
    }

    @Override
    public List<Entry> inEnv(String orgId, String envId) {
        // Tasks are counted apart, or a frequent schedule would displace the instances that keep running.
        return Stream.concat(recent(envId, false).stream(), recent(envId, true).stream())
                .filter(instance -> orgId.equals(instance.row().orgId()))
                .map(Instances::entry)
                .toList();
    }

    private static Entry entry(Instance instance) {
        return new Entry(
                instance.id(),
                String.valueOf(instance.row().orgId()),
                String.valueOf(instance.row().projectId()),
                String.valueOf(instance.row().appId()),
                String.valueOf(instance.row().envId()),
                instance.processType(),
                instance.releaseId(),
                instance.nodeId(),
                instance.status().word());
    }

    /** Returns the environment's instances that have not stopped, sorted by process type and id. */
    public List<Instance> live(String envId) {
        return state.read(handle -> handle.createQuery("SELECT * FROM " + Instance.FROM
                        + " WHERE env_id = :env AND status <> 'stopped' ORDER BY process_type, id")
                .bind("env", envId)
                .map((row, context) -> Instance.of(row))
                .list());
    }

    /** Returns the environment's newest instances, including finished ones, sorted by id. */
    private List<Instance> recent(String envId, boolean ofTasks) {
        return state.read(handle -> handle.createQuery(
                                "SELECT * FROM " + Instance.FROM
                                        + " WHERE env_id = :env AND (task_id IS NOT NULL) = :tasks ORDER BY id DESC LIMIT :limit")
                        .bind("tasks", ofTasks)
                        .bind("env", envId)
                        .bind("limit", MAX_LISTED)
                        .map((row, context) -> Instance.of(row))
                        .list())
                .reversed();
    }

    /** Whether the instance is on this node, has not stopped and uses this version of the secrets. */
    public boolean holdsSecrets(String nodeId, String instanceId, String versionId) {
        return find(instanceId)
                .filter(instance -> instance.nodeId().equals(nodeId)
                        && instance.status() != InstanceStatus.STOPPED
                        && versionId.equals(instance.secretsVersionId()))
                .isPresent();
    }

    /**
     * Returns an instance that may still be using the volume: it was allocated with the volume, its node has not
     * reported it stopped, and that node is not fenced.
     */
    public Optional<String> holding(String volumeId) {
        record Holder(String instanceId, String nodeId) {}
        return state.read(handle -> {
            List<Holder> holders = handle.createQuery("""
                            SELECT d.id, d.node_id FROM instances_desired d JOIN instances_status s ON s.id = d.id
                            WHERE NOT d.finished AND d.mounts <> '[]' AND s.status <> 'stopped'
                              AND EXISTS (SELECT 1 FROM json_array_elements(d.mounts::json) AS mount WHERE mount ->> 'volume_id' = :volume)
                            ORDER BY d.id""")
                    .bind("volume", volumeId)
                    .map((row, context) -> new Holder(row.getString("id"), row.getString("node_id")))
                    .list();
            Map<String, Node> nodes =
                    Nodes.byId(handle, holders.stream().map(Holder::nodeId).toList());
            return holders.stream()
                    .filter(holder ->
                            nodes.get(holder.nodeId()) instanceof Node node && !node.deleted() && !node.fenced())
                    .map(Holder::instanceId)
                    .findFirst();
        });
    }

    /** Returns the precondition that neither the group nor its instances change before the append. */
    public Precondition unchanged(String envId, String processType) {
        long eventId = state.read(handle -> handle.createQuery(
                        "SELECT last_event_id FROM groups WHERE env_id = :env AND process_type = :process")
                .bind("env", envId)
                .bind("process", processType)
                .mapTo(Long.class)
                .findOne()
                .orElse(0L));
        return new Precondition.Row("groups", envId + "/" + processType, eventId);
    }

    /** Whether the views already contain what the node reports. */
    public boolean isKnown(String nodeId, InstanceReport report) {
        return find(report.instanceId())
                .filter(instance -> instance.nodeId().equals(nodeId) && matches(instance, report))
                .isPresent();
    }

    /**
     * Records a node's report. Appends {@code instance.status_changed} once per change, however often the report is
     * sent.
     */
    public Reported report(String nodeId, InstanceReport report) {
        Reported[] outcome = {Reported.KNOWN};
        SystemMutations.Outcome appended = mutations.run(new Actor("node", nodeId), draft -> {
            Optional<Instance> known = find(report.instanceId());
            if (known.isEmpty()
                    || !known.get().nodeId().equals(nodeId)
                    || known.get().status() == InstanceStatus.STOPPED) {
                outcome[0] = Reported.IGNORED;
                return;
            }
            Instance instance = known.get();
            if (matches(instance, report)) {
                outcome[0] = Reported.KNOWN;
                return;
            }
            outcome[0] = Reported.APPENDED;
            draft.expect(key(instance.id()), instance.row().resourceVersion());
            if (report.status() == InstanceStatus.STOPPED) {
                draft.require(new Precondition.Release(ADDRESS_SCOPE, instance.overlayIpv6(), key(instance.id())));
            }
            InstanceEvent event = new InstanceEvent.StatusChanged(
                    report.status(),
                    report.reasonCode(),
                    shortened(report.detail()),
                    report.bootId(),
                    report.restartCount(),
                    report.exitCode(),
                    report.reportedAt());
            draft.append(new NewEvent(
                    key(instance.id()),
                    InstanceEvent.CODEC.type(event),
                    1,
                    instance.owner(),
                    InstanceEvent.CODEC.payload(event),
                    instance.deployId(),
                    null));
        });
        return switch (appended) {
            case SystemMutations.Outcome.Applied applied -> {
                log.info(
                        "instance reported instance={} node={} status={} reason={}",
                        report.instanceId(),
                        nodeId,
                        report.status().word(),
                        report.reasonCode());
                yield Reported.APPENDED;
            }
            case SystemMutations.Outcome.Unchanged unchanged -> outcome[0];
            case SystemMutations.Outcome.Refused(Problem problem) -> {
                log.warn(
                        "status report not stored, the node will resend it instance={} node={} code={}",
                        report.instanceId(),
                        nodeId,
                        problem.code().code());
                yield Reported.REFUSED;
            }
        };
    }

    private static boolean matches(Instance instance, InstanceReport report) {
        return instance.status() == report.status()
                && Objects.equals(instance.statusReason(), report.reasonCode())
                && Objects.toString(instance.detail(), "").equals(Objects.toString(shortened(report.detail()), ""))
                && instance.bootId().equals(report.bootId())
                && instance.restartCount() == report.restartCount();
    }

    private static @Nullable String shortened(@Nullable String detail) {
        return detail == null || detail.length() <= MAX_DETAIL ? detail : detail.substring(0, MAX_DETAIL);
    }

    /** Returns the instance if it exists and has never been ready. */
    public Optional<Instance> neverReady(String id) {
        return state.read(handle -> handle.createQuery(
                                "SELECT id FROM instances_status WHERE id = :id AND first_ready_at IS NULL")
                        .bind("id", id)
                        .mapTo(String.class)
                        .findOne())
                .flatMap(this::find);
    }

    /** Returns the deploy that created an instance, if it is still in progress. */
    public Optional<String> openDeployOf(Instance instance, DeployLookup deploys) {
        return Optional.ofNullable(instance.deployId())
                .filter(id -> state.read(handle -> deploys.isRollingOut(handle, id)));
    }
}
