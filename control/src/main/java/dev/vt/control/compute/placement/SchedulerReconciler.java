package dev.vt.control.compute.placement;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.compute.instance.GroupFacts;
import dev.vt.control.compute.instance.InstanceEvent;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.policy.SchedulerSettings;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.Action;
import dev.vt.scheduler.Plan;
import dev.vt.scheduler.Planner;
import dev.vt.scheduler.view.DesiredState;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the planner on the leader and appends its actions, one batch per group. A rejected batch is dropped; the
 * conflicting event or the next period triggers a new pass. Runs on its reconciler thread only.
 */
final class SchedulerReconciler implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(SchedulerReconciler.class);
    private static final Duration PERIOD = Duration.ofSeconds(30);

    /** The minimum time between passes, so that a burst of events is planned together. */
    private static final Duration COALESCE = Duration.ofMillis(50);

    /** Stays below the batch size limit; the next pass handles the remaining actions. */
    private static final int MAX_ACTIONS = 150;

    private final StateReader state;
    private final SnapshotReader snapshots;
    private final SystemMutations mutations;
    private final Clock clock;
    private final IdSource ids;
    private final SchedulerSettings settings;
    private final MemoryGuard memory;
    private final Planner planner = new Planner();
    private final AtomicLong passedEventId = new AtomicLong();
    private volatile Duration untilNext = PERIOD;
    private Instant lastPass = Instant.EPOCH;

    SchedulerReconciler(
            StateReader state,
            SnapshotReader snapshots,
            SystemMutations mutations,
            Clock clock,
            IdSource ids,
            SchedulerSettings settings,
            MemoryGuard memory) {
        this.state = state;
        this.snapshots = snapshots;
        this.mutations = mutations;
        this.clock = clock;
        this.ids = ids;
        this.settings = settings;
        this.memory = memory;
    }

    @Override
    public String name() {
        return "scheduler";
    }

    /** Shortened when the plan waits for a timeout, a backoff or the end of a grace period. */
    @Override
    public Duration period() {
        return untilNext;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("env.")
                || eventType.startsWith("instance.")
                || eventType.startsWith("node.")
                || eventType.startsWith("secret_bundle.")
                || eventType.startsWith("config.")
                || eventType.startsWith("placement_policy.")
                || eventType.startsWith("volume.")
                || eventType.startsWith("attachment.")
                || eventType.equals("quota.set")
                || eventType.equals("deploy.created");
    }

    /** The newest event that a finished pass has seen. */
    long passedEventId() {
        return passedEventId.get();
    }

    @Override
    public ReconcileReport reconcile() {
        coalesce();
        PlannerInput input = state.read(snapshots::all);
        Instant now = now(input);
        Plan plan = planner.plan(input.snapshot(), settings.get(), now, ids);
        Map<GroupKey, List<Action>> batches = new TreeMap<>();
        plan.actions()
                .forEach(action -> batches.computeIfAbsent(action.group(), key -> new ArrayList<>())
                        .add(action));
        int changed = 0;
        List<String> problems = new ArrayList<>();
        for (Map.Entry<GroupKey, List<Action>> batch : batches.entrySet()) {
            GroupFacts facts = Objects.requireNonNull(input.groups().get(batch.getKey()));
            List<Action> actions = batch.getValue()
                    .subList(0, Math.min(MAX_ACTIONS, batch.getValue().size()));
            boolean sleeps = input.snapshot()
                    .group(batch.getKey())
                    .map(GroupView::spec)
                    .filter(GroupSpec::sleeps)
                    .isPresent();
            switch (append(facts, actions, sleeps)) {
                case SystemMutations.Outcome.Applied applied -> {
                    changed += actions.size();
                    log(actions);
                }
                case SystemMutations.Outcome.Unchanged unchanged -> {}
                case SystemMutations.Outcome.Refused(Problem problem) ->
                    problems.add(batch.getKey() + ": " + problem.code().code());
            }
        }
        passedEventId.accumulateAndGet(input.eventId(), Math::max);
        untilNext = problems.isEmpty() ? untilNext(plan, now) : Duration.ofSeconds(1);
        return new ReconcileReport(input.snapshot().groups().size(), changed, problems);
    }

    private void coalesce() {
        Duration since = Duration.between(lastPass, clock.instant());
        if (!since.isNegative() && since.compareTo(COALESCE) < 0) {
            try {
                Thread.sleep(COALESCE.minus(since));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        lastPass = clock.instant();
    }

    /** Log time advances only with appends, but timeouts must expire without one. */
    private Instant now(PlannerInput input) {
        Instant now = clock.instant();
        return now.isAfter(input.logTime()) ? now : input.logTime();
    }

    private static Duration untilNext(Plan plan, Instant now) {
        return plan.wakeAt()
                .map(at -> Duration.between(now, at).plusMillis(1))
                .filter(wait -> wait.compareTo(PERIOD) < 0)
                .orElse(PERIOD);
    }

    private SystemMutations.Outcome append(GroupFacts facts, List<Action> actions, boolean sleeps) {
        int[] attempts = {0};
        return mutations.asSystem("scheduler", draft -> {
            if (attempts[0]++ > 0) {
                draft.refuse(Problem.of(ErrorCode.CONCURRENT_UPDATE, "the group changed while it was being scheduled"));
                return;
            }
            draft.require(facts.unchanged());
            requireQuota(draft, facts, actions);
            requireMemory(draft, actions, sleeps);
            actions.forEach(action -> add(draft, facts, action));
        });
    }

    private void requireMemory(Draft draft, List<Action> actions, boolean sleeps) {
        List<Action.Allocate> allocations = new ArrayList<>();
        Map<String, Long> bytesByNode = new TreeMap<>();
        for (Action action : actions) {
            if (action instanceof Action.Allocate allocate) {
                bytesByNode.merge(allocate.nodeId(), allocate.reserved().memoryBytes(), Long::sum);
                allocations.add(allocate);
            }
        }
        memory.preconditions(bytesByNode, sleeps ? allocations : List.of()).forEach(draft::require);
    }

    /**
     * Checks the quota again at append time, because usage may have grown since the snapshot. If the check fails, the
     * next pass reports the quota as the reason that the group is blocked.
     */
    private static void requireQuota(Draft draft, GroupFacts facts, List<Action> actions) {
        long instances = 0;
        long memory = 0;
        long cpu = 0;
        for (Action action : actions) {
            if (action instanceof Action.Allocate allocate) {
                instances++;
                memory += allocate.reserved().memoryBytes();
                cpu += allocate.reserved().cpuMillis();
            }
        }
        if (instances > 0) {
            draft.require(Quotas.more(
                    Objects.requireNonNull(facts.owner().orgId()),
                    Map.of(
                            Dimension.MAX_INSTANCES, instances,
                            Dimension.MAX_TOTAL_MEMORY_BYTES, memory,
                            Dimension.MAX_TOTAL_CPU_MILLIS, cpu)));
        }
    }

    private static void add(Draft draft, GroupFacts facts, Action action) {
        switch (action) {
            case Action.Allocate allocate -> {
                AggregateKey instance = Instances.key(allocate.instanceId());
                draft.expect(instance, 0)
                        .require(
                                new Precondition.Claim(Instances.ADDRESS_SCOPE, allocate.overlayIpv6(), instance),
                                ErrorCode.ADDRESS_IN_USE,
                                "another instance took the address");
                draft.append(event(instance, facts, allocated(allocate, facts), allocate.deployId()));
            }
            case Action.SetDesiredState change -> {
                InstanceEvent.DesiredStateChanged event = new InstanceEvent.DesiredStateChanged(
                        change.desired(),
                        change.desired() == DesiredState.DRAINING ? change.graceSeconds() : null,
                        change.reason());
                draft.append(event(Instances.key(change.instanceId()), facts, event, facts.deployId()));
            }
            case Action.Block block -> {
                ObjectNode payload = Json.object()
                        .put("process_type", block.group().processType())
                        .put("reason_code", block.reason())
                        .put("detail", block.detail())
                        .put("wanted", block.wanted())
                        .put("placed", block.placed());
                draft.append(new NewEvent(facts.env(), "env.scheduling_blocked", facts.owner(), payload));
            }
            case Action.Unblock unblock ->
                draft.append(new NewEvent(
                        facts.env(),
                        "env.scheduling_unblocked",
                        facts.owner(),
                        Json.object().put("process_type", unblock.group().processType())));
        }
    }

    private static InstanceEvent.Allocated allocated(Action.Allocate allocate, GroupFacts facts) {
        return new InstanceEvent.Allocated(
                allocate.group().processType(),
                allocate.nodeId(),
                allocate.driver(),
                allocate.releaseId(),
                allocate.secretsVersionId(),
                allocate.deployId(),
                allocate.specHash(),
                allocate.overlayIpv6(),
                InstanceEvent.Reserved.of(allocate.reserved(), allocate.overheadBytes()),
                facts.mounts(),
                null);
    }

    private static NewEvent event(
            AggregateKey instance, GroupFacts facts, InstanceEvent event, @Nullable String deployId) {
        return new NewEvent(
                instance,
                InstanceEvent.CODEC.type(event),
                1,
                facts.owner(),
                InstanceEvent.CODEC.payload(event),
                deployId,
                null);
    }

    private static void log(List<Action> actions) {
        for (Action action : actions) {
            switch (action) {
                case Action.Allocate a ->
                    log.info(
                            "instance allocated instance={} group={} node={} address={}",
                            a.instanceId(),
                            a.group(),
                            a.nodeId(),
                            a.overlayIpv6());
                case Action.SetDesiredState s ->
                    log.info(
                            "instance desired state changed instance={} group={} desired={} reason={}",
                            s.instanceId(),
                            s.group(),
                            s.desired().word(),
                            s.reason());
                case Action.Block b ->
                    log.warn(
                            "group blocked group={} reason={} wanted={} placed={}",
                            b.group(),
                            b.reason(),
                            b.wanted(),
                            b.placed());
                case Action.Unblock u -> log.info("group unblocked group={}", u.group());
            }
        }
    }
}
