package dev.vt.control.transport.machineapi;

import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The changes that an agent's hello causes and that have not been appended yet. An agent sends its hello once per stream,
 * and the cluster may have no leader at that moment. Used only by the stream's thread.
 */
final class HelloChanges {
    private final List<Supplier<SystemMutations.Outcome>> pending;

    HelloChanges(List<Supplier<SystemMutations.Outcome>> changes) {
        this.pending = new ArrayList<>(changes);
    }

    /** Tries each pending change once. Returns the first refusal that a retry cannot overcome. */
    Optional<Problem> append() {
        for (var changes = pending.iterator(); changes.hasNext(); ) {
            if (!(changes.next().get() instanceof SystemMutations.Outcome.Refused(Problem problem))) {
                changes.remove();
            } else if (!problem.code().retryable()) {
                return Optional.of(problem);
            }
        }
        return Optional.empty();
    }
}
