package dev.vt.agent.plan;

import dev.vt.agent.actor.Mailbox;
import dev.vt.agent.actor.Timeline;
import dev.vt.agent.instance.Instances;
import dev.vt.agent.state.StateFiles;
import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.PlannedPools;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.VolumeJob;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies node plans on its own virtual thread: validates the newest plan, saves it and passes the desired state to
 * each component. At start-up the saved plan is applied before any server responds.
 */
public final class PlanApplier {
    private static final Logger log = LoggerFactory.getLogger(PlanApplier.class);

    private final Path file;
    private final String clusterId;
    private final String nodeId;
    private final Networks networks;
    private final Consumer<List<PlannedPools.Directory>> pools;
    private final Consumer<PlannedPools> unattachedDisks;
    private final Storage storage;
    private final Instances instances;
    private final Machines machines;
    private final Consumer<List<NodePlan.LogForwarder>> forwarders;
    private final Consumer<Optional<String>> kernel;
    private final NodeConditions conditions;
    private final Mailbox<Received> mailbox;
    /** The plan being applied. Used only by the actor's thread. */
    private @Nullable Received unfinished;

    private final AtomicLong cursor = new AtomicLong(-1);
    private volatile Map<String, Integer> logDays = Map.of();
    private volatile Set<String> unredactedLogs = Set.of();

    private record Received(byte[] json, Reply reply) {}

    /** Applies a plan's network. Called before its instances are updated. */
    @FunctionalInterface
    public interface Networks {
        void apply(NodeNetwork network, long cursor);
    }

    /** Applies a plan's volumes and jobs. Called before its instances are updated. */
    @FunctionalInterface
    public interface Storage {
        void desire(List<PlannedVolume> volumes, List<VolumeJob> jobs);
    }

    /** Applies a plan's standalone VMs. */
    @FunctionalInterface
    public interface Machines {
        void desire(List<PlannedVm> vms);
    }

    /** Receives the result of a plan, once. */
    @FunctionalInterface
    public interface Reply {
        /** @param refusedReason empty if the plan was applied, now or earlier */
        void done(String planId, long cursor, String refusedReason);
    }

    /**
     * @param forwarders receives the plan's log destinations
     * @param kernel receives the plan's kernel bundle, before its instances are updated
     */
    public PlanApplier(
            Path file,
            String clusterId,
            String nodeId,
            Networks networks,
            Consumer<List<PlannedPools.Directory>> pools,
            Consumer<PlannedPools> unattachedDisks,
            Storage storage,
            Instances instances,
            Machines machines,
            Consumer<List<NodePlan.LogForwarder>> forwarders,
            Consumer<Optional<String>> kernel,
            NodeConditions conditions,
            Timeline timeline) {
        this.file = file;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
        this.networks = networks;
        this.pools = pools;
        this.unattachedDisks = unattachedDisks;
        this.storage = storage;
        this.instances = instances;
        this.machines = machines;
        this.forwarders = forwarders;
        this.kernel = kernel;
        this.conditions = conditions;
        this.mailbox = new Mailbox<>(1, timeline);
    }

    /**
     * Applies the saved plan's kernel bundle and pools. Must precede loading the volumes and the instances, which boot immediately after a host
     * reboot.
     */
    public void loadSavedPrerequisites() {
        Optional<NodePlan> saved = StateFiles.read(file, PlanDocument::parse).map(PlanDocument::plan);
        kernel.accept(saved.map(NodePlan::kernelBundle));
        saved.map(NodePlan::pools).ifPresent(planned -> pools.accept(planned.created()));
    }

    /** Applies the saved plan, unless it is from before a new enrollment. Called once, before {@link #run}. */
    public void loadSaved() {
        Optional<PlanDocument> saved = StateFiles.read(file, PlanDocument::parse)
                .filter(document -> document.plan().nodeId().equals(nodeId));
        saved.ifPresent(document -> {
            log.info(
                    "saved plan applied plan={} cursor={}",
                    document.plan().planId(),
                    document.plan().cursorEventId());
            distribute(document);
            cursor.set(document.plan().cursorEventId());
        });
    }

    /** Returns the id of the last event that the active plan reflects, or 0 if there is no plan. */
    public long cursor() {
        return Math.max(0, cursor.get());
    }

    /** Queues a plan, replacing any that is still queued. */
    public void receive(byte[] json, Reply reply) {
        mailbox.replace(older -> true, new Received(json, reply));
    }

    /**
     * The actor's main loop. A plan that could not be saved is retried when the actor restarts, unless a newer one has
     * arrived.
     */
    public void run() throws InterruptedException {
        while (!mailbox.isFinished()) {
            Received left = unfinished;
            Optional<Received> received =
                    mailbox.take(left == null ? Instant.MAX : Instant.MIN).or(() -> Optional.ofNullable(left));
            if (received.isPresent()) {
                unfinished = received.get();
                handle(received.get());
                unfinished = null;
            }
        }
    }

    public void close() {
        mailbox.close();
    }

    private void handle(Received received) {
        PlanDocument document;
        try {
            document = PlanDocument.parse(received.json());
        } catch (IllegalArgumentException e) {
            log.error("plan is not readable", e);
            conditions.set("plan_refused", "not readable");
            PlanDocument.workloadsOnly(received.json()).ifPresent(this::applyStops);
            received.reply().done("", 0, "plan_refused");
            return;
        }
        String planId = document.plan().planId();
        long planCursor = document.plan().cursorEventId();
        Set<String> running = new TreeSet<>(instances.running());
        document.kept().forEach(running::remove);
        PlanDecision decision = PlanDecision.decide(document.plan(), clusterId, nodeId, cursor.get(), running);
        switch (decision) {
            case PlanDecision.Apply() -> {
                StateFiles.write(file, document.json());
                distribute(document);
                cursor.set(planCursor);
                conditions.clear("plan_refused");
                conditions.clear("plan_held_mass_stop");
                log.info(
                        "plan applied plan={} cursor={} instances={}",
                        planId,
                        planCursor,
                        document.plan().instances().size());
                received.reply().done(planId, planCursor, "");
            }
            case PlanDecision.Ignore() -> received.reply().done(planId, planCursor, "");
            case PlanDecision.Refuse(String reason, String detail) -> {
                log.warn("plan refused plan={} cursor={} reason={} detail={}", planId, planCursor, reason, detail);
                conditions.set(reason, detail);
                applyStops(document.plan());
                received.reply().done(planId, planCursor, reason);
            }
        }
    }

    /** Applies the stops that a refused plan orders. A workload that it merely omits keeps running. */
    private void applyStops(NodePlan plan) {
        if (!PlanDecision.mayStop(plan, clusterId, nodeId, cursor.get())) {
            return;
        }
        plan.instances().stream().filter(PlanApplier::isStop).forEach(instances::desire);
        machines.desire(plan.vms().stream()
                .filter(vm -> vm.desiredState() == PlannedVm.DesiredState.STOPPED && vm.operation() == null)
                .toList());
    }

    private static boolean isStop(Assignment assignment) {
        return assignment.desiredState() == NodePlan.DesiredState.DRAINING
                || assignment.desiredState() == NodePlan.DesiredState.STOPPED;
    }

    /** Returns the log retention in days of the environments that override the default. */
    public Map<String, Integer> logDays() {
        return logDays;
    }

    /** Returns whether log redaction is disabled for this environment. */
    public boolean isRedactionDisabled(String envId) {
        return unredactedLogs.contains(envId);
    }

    private void distribute(PlanDocument document) {
        kernel.accept(Optional.ofNullable(document.plan().kernelBundle()));
        unredactedLogs = Set.copyOf(document.plan().unredactedLogs());
        logDays = document.plan().logDays();
        NodeNetwork network = document.plan().network();
        if (network != null) {
            networks.apply(network, document.plan().cursorEventId());
        }
        PlannedPools planned = Objects.requireNonNullElse(document.plan().pools(), PlannedPools.NONE);
        pools.accept(planned.created());
        unattachedDisks.accept(planned);
        storage.desire(document.plan().volumes(), document.plan().jobs());
        instances.resizeSleepPool(document.plan().sleepPoolBytes());
        distributeToInstances(document);
        machines.desire(document.plan().vms());
        forwarders.accept(document.plan().logForwarders());
    }

    private void distributeToInstances(PlanDocument document) {
        Set<String> named = new HashSet<>(document.kept());
        Set<String> changed = new TreeSet<>();
        for (Assignment assignment : document.plan().instances()) {
            named.add(assignment.instanceId());
            if (!instances.desire(assignment) && !isStop(assignment)) {
                log.warn("changed workload ignored instance={}", assignment.instanceId());
                changed.add(assignment.instanceId());
            }
        }
        report("spec_changed", changed);
        Set<String> unusable = new TreeSet<>(document.invalidVms());
        unusable.forEach(id -> log.error("vm lacks required fields vm={}", id));
        for (PlanDocument.Invalid invalid : document.invalid()) {
            named.add(invalid.instanceId());
            unusable.add(invalid.instanceId());
            log.error("assignment lacks required fields instance={}", invalid.instanceId());
            instances.refuse(invalid.instanceId(), invalid.generation());
        }
        report("spec_invalid", unusable);
        instances.absentExcept(named);
    }

    /** Servers find the affected workloads by the ids in the condition's detail. */
    private void report(String condition, Set<String> ids) {
        if (ids.isEmpty()) {
            conditions.clear(condition);
        } else {
            conditions.set(condition, String.join(" ", ids));
        }
    }
}
