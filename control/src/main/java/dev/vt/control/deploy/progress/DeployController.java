package dev.vt.control.deploy.progress;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.compute.instance.GroupFacts;
import dev.vt.control.compute.instance.InstanceQueries;
import dev.vt.control.compute.instance.StartChecks;
import dev.vt.control.compute.placement.GroupStatus;
import dev.vt.control.compute.placement.GroupStatuses;
import dev.vt.control.compute.placement.PlannerInput;
import dev.vt.control.compute.placement.SnapshotReader;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.scheduler.Gap;
import dev.vt.scheduler.deploy.DeployProgress;
import dev.vt.scheduler.deploy.DeployStatus;
import dev.vt.scheduler.deploy.DeployView;
import dev.vt.scheduler.deploy.StartCheck;
import dev.vt.scheduler.view.FailureView;
import dev.vt.scheduler.view.GroupKey;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.Reasons;
import dev.vt.scheduler.view.RolloutRules;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Advances the status of each deploy as its groups roll out. It changes nothing else: a failed deploy leaves the
 * desired releases unchanged. Runs on its reconciler thread only.
 */
final class DeployController implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(DeployController.class);
    private static final Duration PERIOD = Duration.ofSeconds(30);

    private final StateReader state;
    private final SnapshotReader snapshots;
    private final GroupStatuses statuses;
    private final SystemMutations mutations;
    private final Clock clock;
    private final LongSupplier passedEventId;
    private volatile Duration untilNext = PERIOD;

    /** @param passedEventId the newest event that a completed scheduler pass has seen */
    DeployController(
            StateReader state,
            SnapshotReader snapshots,
            GroupStatuses statuses,
            SystemMutations mutations,
            Clock clock,
            LongSupplier passedEventId) {
        this.state = state;
        this.snapshots = snapshots;
        this.statuses = statuses;
        this.mutations = mutations;
        this.clock = clock;
        this.passedEventId = passedEventId;
    }

    private record Open(
            String id,
            Owner owner,
            String envId,
            List<String> processTypes,
            DeployStatus status,
            Instant statusSince,
            long createdEventId,
            int version) {}

    @Override
    public String name() {
        return "deploy-controller";
    }

    @Override
    public Duration period() {
        return untilNext;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("deploy.")
                || eventType.startsWith("instance.")
                || eventType.equals("env.desired_release_set")
                || eventType.equals("env.scheduling_blocked")
                || eventType.equals("env.scale_set")
                || eventType.equals("env.autoscaled");
    }

    @Override
    public ReconcileReport reconcile() {
        List<Open> open = state.read(DeployController::open);
        Instant now = clock.instant();
        int changed = 0;
        List<String> problems = new ArrayList<>();
        Optional<Instant> wakeAt = Optional.empty();
        for (Open deploy : open) {
            DeployView view = state.read(handle -> view(handle, deploy));
            List<DeployProgress.Transition> due = DeployProgress.due(view, now);
            if (due.isEmpty()) {
                Optional<Instant> next = DeployProgress.wakeAt(view);
                if (next.isPresent() && (wakeAt.isEmpty() || next.get().isBefore(wakeAt.get()))) {
                    wakeAt = next;
                }
                continue;
            }
            switch (append(deploy, due)) {
                case SystemMutations.Outcome.Applied applied -> {
                    changed += due.size();
                    due.forEach(transition -> log.info(
                            "deploy changed deploy={} status={} message={}",
                            deploy.id(),
                            transition.status().word(),
                            transition.message()));
                }
                case SystemMutations.Outcome.Unchanged unchanged -> {}
                case SystemMutations.Outcome.Refused(Problem problem) ->
                    problems.add(deploy.id() + ": " + problem.code().code());
            }
        }
        untilNext = untilNext(open, wakeAt, now);
        return new ReconcileReport(open.size(), changed, problems);
    }

    /** Polls while a deploy is queued, because the scheduler pass that it waits for may append no event. */
    private static Duration untilNext(List<Open> open, Optional<Instant> wakeAt, Instant now) {
        if (open.stream().anyMatch(deploy -> deploy.status() == DeployStatus.QUEUED)) {
            return Duration.ofMillis(200);
        }
        Duration wait =
                wakeAt.map(at -> Duration.between(now, at).plusMillis(1)).orElse(PERIOD);
        // No event marks the end of min_ready_seconds or of a start-up grace period.
        Duration max = open.isEmpty() ? PERIOD : Duration.ofSeconds(2);
        return wait.isNegative() || wait.isZero() ? Duration.ofMillis(200) : wait.compareTo(max) < 0 ? wait : max;
    }

    private static List<Open> open(Handle handle) {
        return handle.createQuery(
                        "SELECT * FROM deploy_targets WHERE status IN ('queued', 'rolling') ORDER BY created_event_id")
                .map((row, context) -> openDeploy(row))
                .list();
    }

    private static Open openDeploy(ResultSet row) throws SQLException {
        String envId = row.getString("env_id");
        List<String> processTypes = new ArrayList<>();
        Json.parse(row.getString("process_types")).forEach(each -> processTypes.add(each.asText()));
        return new Open(
                row.getString("deploy_id"),
                new Owner(row.getString("org_id"), row.getString("project_id"), row.getString("app_id"), envId),
                envId,
                processTypes,
                DeployStatus.of(row.getString("status")),
                AggregateRow.instant(row, "status_since"),
                row.getLong("created_event_id"),
                row.getInt("resource_version"));
    }

    private DeployView view(Handle handle, Open deploy) {
        PlannerInput input = snapshots.env(handle, deploy.envId());
        TreeSet<String> processTypes = new TreeSet<>(deploy.processTypes());
        input.groups().values().stream()
                .filter(facts -> deploy.id().equals(facts.deployId()))
                .forEach(facts -> processTypes.add(facts.key().processType()));
        List<GroupStatus> all = statuses.of(handle, input);
        List<DeployView.Target> targets = new ArrayList<>();
        for (String processType : processTypes) {
            GroupKey key = new GroupKey(deploy.envId(), processType);
            GroupFacts facts = input.groups().get(key);
            Optional<GroupStatus> status =
                    all.stream().filter(each -> each.key().equals(key)).findFirst();
            targets.add(
                    target(handle, deploy, processType, facts, input.snapshot().group(key), status));
        }
        return new DeployView(deploy.id(), deploy.status(), deploy.statusSince(), targets);
    }

    private DeployView.Target target(
            Handle handle,
            Open deploy,
            String processType,
            @Nullable GroupFacts facts,
            Optional<GroupView> group,
            Optional<GroupStatus> status) {
        boolean desiredSet = false;
        boolean superseded = false;
        if (facts != null) {
            boolean mine = deploy.id().equals(facts.deployId());
            superseded = !mine && facts.deployEventId() > deploy.createdEventId();
            desiredSet = mine && passedEventId.getAsLong() >= facts.deployEventId();
        }
        Optional<Gap> gap = status.flatMap(GroupStatus::gap);
        boolean stalled =
                gap.map(Gap::reason).filter(Reasons.ROLLOUT_STALLED::equals).isPresent();
        Optional<StartCheck> starts = group.flatMap(view -> StartChecks.read(handle, view));
        return new DeployView.Target(
                processType,
                superseded,
                desiredSet,
                status.map(GroupStatus::wanted).orElse(0),
                status.map(each -> each.ready() + each.completed()).orElse(0),
                status.map(GroupStatus::old).orElse(0),
                group.flatMap(view -> InstanceQueries.lastProgress(handle, view)),
                stalled ? group.map(DeployController::newestFailure) : Optional.empty(),
                stalled ? Optional.empty() : gap.filter(Gap::blocked).map(Gap::reason),
                group.map(GroupView::spec)
                        .map(spec -> spec.rollout())
                        .orElse(RolloutRules.DEFAULT)
                        .progressTimeoutSeconds(),
                gap.map(Gap::reason).filter(Reasons.DRAIN_FIRST::equals).isPresent(),
                starts.flatMap(check -> check.failure(deploy.statusSince(), clock.instant())),
                starts.flatMap(check -> check.startingUntil(deploy.statusSince())));
    }

    private static String newestFailure(GroupView group) {
        return group.failures().stream()
                .max(Comparator.comparing(FailureView::at).thenComparing(FailureView::instanceId))
                .map(FailureView::reason)
                .orElse(Reasons.STARTUP_TIMEOUT);
    }

    private SystemMutations.Outcome append(Open deploy, List<DeployProgress.Transition> due) {
        return mutations.asSystem("deploy-controller", draft -> {
            AggregateKey key = new AggregateKey("deploy", deploy.id());
            draft.expect(key, deploy.version());
            for (DeployProgress.Transition transition : due) {
                ObjectNode payload =
                        Json.object().put("status", transition.status().word());
                if (!transition.message().isEmpty()) {
                    payload.put("message", transition.message());
                }
                if (!transition.detail().isEmpty()) {
                    payload.put("detail", transition.detail());
                }
                draft.append(new NewEvent(key, "deploy.status_changed", deploy.owner(), payload)
                        .correlatedWith(deploy.id()));
            }
        });
    }
}
