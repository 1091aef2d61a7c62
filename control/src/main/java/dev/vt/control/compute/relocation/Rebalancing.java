package dev.vt.control.compute.relocation;

import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.section.SchedulerSection;
import dev.vt.control.compute.vm.MovableVm;
import dev.vt.control.compute.vm.scheduling.VmMoves;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.scheduler.placement.Placement;
import dev.vt.scheduler.view.Resources;
import dev.vt.scheduler.vm.Rebalancer;
import dev.vt.scheduler.vm.VmPlanner;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Plans and starts rebalancing migrations, on request and periodically. {@link #reconcile} runs on its reconciler thread only. */
final class Rebalancing implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(Rebalancing.class);
    private static final Duration PERIOD = Duration.ofSeconds(15);

    private final StateReader state;
    private final SystemMutations mutations;
    private final VmMoves moves;
    private final Supplier<ClusterConfig> config;
    private final Clock clock;
    private Instant lastPass = Instant.EPOCH;

    Rebalancing(ServerContext context, VmMoves moves, Supplier<ClusterConfig> config) {
        this.state = context.state();
        this.mutations = context.system();
        this.moves = moves;
        this.config = config;
        this.clock = context.clock();
    }

    /** A migration that was added to a draft. */
    record Started(RebalancePlan.Move move, String operationId) {}

    RebalancePlan plan() {
        return plan(moves.survey());
    }

    private RebalancePlan plan(VmMoves.Survey survey) {
        SchedulerSection settings = config.get().scheduler();
        int migrating =
                (int) survey.vms().stream().filter(vm -> vm.movingTo() != null).count();
        String paused = state.read(Nodes::all).stream()
                .filter(node -> node.state() == NodeState.Admission.ACTIVE && node.health() != NodeState.Health.ONLINE)
                .map(node -> "node " + node.name() + " is " + node.health().wire())
                .findFirst()
                .orElse(null);
        List<Rebalancer.Move> planned = paused != null ? List.of() : planMoves(survey, settings);
        return new RebalancePlan(
                settings.rebalance(),
                settings.rebalanceGainPercent(),
                Math.max(0, settings.rebalanceMoves() - migrating),
                migrating,
                paused,
                planned.stream().map(RebalancePlan.Move::of).toList(),
                (int) survey.vms().stream()
                        .filter(vm -> vm.running() && vm.movingTo() == null && isResting(vm, settings))
                        .count());
    }

    private boolean isResting(MovableVm vm, SchedulerSection settings) {
        Instant rested = clock.instant().minus(settings.rebalanceRest());
        return vm.migrations().stream().anyMatch(migration -> migration.at().isAfter(rested));
    }

    private List<Rebalancer.Move> planMoves(VmMoves.Survey survey, SchedulerSection settings) {
        VmPlanner planner = survey.view().planner();
        List<Rebalancer.Running> running = new ArrayList<>();
        for (MovableVm vm : survey.vms()) {
            String target = vm.movingTo();
            if (target != null) {
                // Plan for the time after the migration. The target's usage already includes the VM.
                planner =
                        planner.without(vm.id(), vm.nodeId(), vm.reserved()).with(vm.demand(), target, Resources.NONE);
            }
            if (vm.running()) {
                boolean movable = vm.busy() == null && vm.obstacle() == null && !isResting(vm, settings);
                running.add(new Rebalancer.Running(
                        vm.demand(), target == null ? vm.nodeId() : target, vm.reserved(), movable));
            }
        }
        return Rebalancer.plan(planner, running, settings.rebalanceGainPercent());
    }

    /** Adds the first moves of the plan to the draft: as many as may run concurrently and need no earlier move to finish. */
    List<Started> start(Draft draft) {
        VmMoves.Survey survey = moves.survey();
        survey.view().guard(draft);
        RebalancePlan plan = plan(survey);
        VmPlanner planner = survey.view().planner();
        List<Started> started = new ArrayList<>();
        for (RebalancePlan.Move move : plan.moves()) {
            MovableVm vm = survey.vms().stream()
                    .filter(each -> each.id().equals(move.vmId()))
                    .findFirst()
                    .orElseThrow();
            if (started.size() == plan.freeSlots()
                    || planner.place(vm.demand().onlyOn(move.toNodeId())) instanceof Placement.Blocked) {
                break;
            }
            planner = planner.with(vm.demand(), move.toNodeId(), vm.reserved());
            started.add(new Started(move, moves.begin(draft, vm, move.toNodeId())));
        }
        return started;
    }

    @Override
    public String name() {
        return "vm-rebalancer";
    }

    /** Shorter than the configured interval, so that a change of the configuration takes effect promptly. */
    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public ReconcileReport reconcile() {
        SchedulerSection settings = config.get().scheduler();
        if (!settings.rebalance() || clock.instant().isBefore(lastPass.plus(settings.rebalanceEvery()))) {
            return ReconcileReport.NOTHING;
        }
        lastPass = clock.instant();
        List<Started> started = new ArrayList<>();
        SystemMutations.Outcome outcome = mutations.asSystem("rebalancer", draft -> {
            started.clear();
            started.addAll(start(draft));
        });
        if (outcome instanceof SystemMutations.Outcome.Applied) {
            started.forEach(each -> log.info(
                    "rebalancer migrates vm vm={} from={} to={} cause={} gain_percent={}",
                    each.move().vmId(),
                    each.move().fromNodeId(),
                    each.move().toNodeId(),
                    each.move().cause(),
                    each.move().gainPercent()));
        }
        return ReconcileReport.of(started.size(), List.of(outcome));
    }
}
