package dev.vt.control.compute.relocation;

import dev.vt.control.compute.vm.MovableVm;
import dev.vt.control.compute.vm.scheduling.VmMoves;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeEvent;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.scheduler.vm.VmPlanner;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Moves the VMs off draining nodes. Instances are moved by the scheduler. {@link #reconcile} runs on its reconciler thread only. */
final class Drains implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(Drains.class);
    private static final Duration PERIOD = Duration.ofSeconds(30);
    private static final Duration WHILE_DRAINING = Duration.ofSeconds(3);

    private final StateReader state;
    private final SystemMutations mutations;
    private final VmMoves moves;
    private final Clock clock;

    /** The reason last logged for each VM that cannot move. */
    private final Map<String, String> logged = new HashMap<>();

    private volatile Duration untilNext = PERIOD;

    Drains(ServerContext context, VmMoves moves) {
        this.state = context.state();
        this.mutations = context.system();
        this.moves = moves;
        this.clock = context.clock();
    }

    @Override
    public String name() {
        return "vm-drain";
    }

    @Override
    public Duration period() {
        return untilNext;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals(NodeEvent.STATE_CHANGED) || eventType.equals("vm.operation_ended");
    }

    /** Returns no steps unless the node is draining. Thread-safe. */
    List<DrainPlanner.Step> steps(Node node, VmMoves.Survey survey) {
        VmPlanner planner = survey.view().planner();
        return planner.nodes().stream()
                .filter(view -> view.id().equals(node.id()) && view.state() == dev.vt.scheduler.view.NodeState.DRAINING)
                .findFirst()
                .map(view -> DrainPlanner.plan(
                        new DrainPlanner.Drain(view, node.row().updatedAt()), planner, survey.vms(), clock.instant()))
                .orElse(List.of());
    }

    @Override
    public ReconcileReport reconcile() {
        List<SystemMutations.Outcome> outcomes = new ArrayList<>();
        int seen = 0;
        for (Node node : state.read(Nodes::all)) {
            if (node.state() == NodeState.Admission.DRAINING) {
                seen += drain(node, outcomes);
            }
        }
        if (seen == 0) {
            logged.clear();
        }
        untilNext = seen == 0 ? PERIOD : WHILE_DRAINING;
        return ReconcileReport.of(seen, outcomes);
    }

    /** Returns the number of VMs on the node. */
    private int drain(Node node, List<SystemMutations.Outcome> outcomes) {
        VmMoves.Survey survey = moves.survey();
        List<DrainPlanner.Step> steps = steps(node, survey);
        for (DrainPlanner.Step step : steps) {
            String vmId = step.vm().id();
            switch (step) {
                case DrainPlanner.Start(MovableVm vm, String target) -> {
                    SystemMutations.Outcome outcome = append(node, draft -> {
                        survey.view().guard(draft);
                        moves.begin(draft, vm, target);
                    });
                    outcomes.add(outcome);
                    if (outcome instanceof SystemMutations.Outcome.Applied) {
                        log.info(
                                "drain migrates vm vm={} from={} to={} live={}", vmId, node.id(), target, vm.running());
                        // The survey is out of date.
                        return drain(node, outcomes);
                    }
                }
                case DrainPlanner.Stop(MovableVm vm, MovableVm.Obstacle obstacle) -> {
                    SystemMutations.Outcome outcome = append(node, draft -> moves.stop(draft, vm));
                    outcomes.add(outcome);
                    if (outcome instanceof SystemMutations.Outcome.Applied) {
                        log.info("forced drain stops vm vm={} node={} reason={}", vmId, node.id(), obstacle.reason());
                    }
                }
                case DrainPlanner.Blocked(MovableVm vm, MovableVm.Obstacle obstacle) -> {
                    if (!obstacle.reason().equals(logged.put(vmId, obstacle.reason()))) {
                        log.warn(
                                "drain cannot move vm vm={} node={} reason={} detail={}",
                                vmId,
                                node.id(),
                                obstacle.reason(),
                                obstacle.detail());
                    }
                }
                case DrainPlanner.Moving moving -> {}
                case DrainPlanner.Waiting waiting -> {}
            }
        }
        return steps.size();
    }

    private SystemMutations.Outcome append(Node node, Consumer<Draft> change) {
        return mutations.asSystem(
                "drain",
                draft -> change.accept(draft.expect(node.key(), node.row().resourceVersion())));
    }
}
