package dev.vt.control.storage.move;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Advances each running move to its next step. Runs on its reconciler thread only. */
final class MoveReconciler implements Reconciler {
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final Set<String> WAKE_EVENTS =
            Set.of("backup.status_changed", "restore.status_changed", "instance.status_changed", "node.state_changed");

    private final Moves moves;
    private final SystemMutations system;

    MoveReconciler(Moves moves, SystemMutations system) {
        this.moves = moves;
        this.system = system;
    }

    @Override
    public String name() {
        return "volume-moves";
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("volume_move.") || WAKE_EVENTS.contains(eventType);
    }

    @Override
    public ReconcileReport reconcile() {
        List<String> running = moves.running();
        List<String> problems = new ArrayList<>();
        int changed = 0;
        for (String id : running) {
            switch (advance(id)) {
                case SystemMutations.Outcome.Applied applied -> changed++;
                case SystemMutations.Outcome.Unchanged unchanged -> {}
                case SystemMutations.Outcome.Refused(Problem problem) ->
                    problems.add(id + ": " + problem.code().code());
            }
        }
        return new ReconcileReport(running.size(), changed, problems);
    }

    /**
     * A refusal that is not retryable fails the move, because its process may be down for as long as the move waits.
     */
    private SystemMutations.Outcome advance(String id) {
        SystemMutations.Outcome outcome = system.asSystem("storage", draft -> moves.advance(draft, id));
        return outcome instanceof SystemMutations.Outcome.Refused(Problem problem)
                        && !problem.code().retryable()
                ? system.asSystem("storage", draft -> moves.fail(draft, id, problem))
                : outcome;
    }
}
