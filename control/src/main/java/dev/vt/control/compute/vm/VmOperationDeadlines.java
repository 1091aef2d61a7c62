package dev.vt.control.compute.vm;

import dev.vt.control.compute.vm.state.VmEvent;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.Problem;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Fails operations whose node has not reported a result by the deadline, so that no VM stays busy indefinitely. Runs on
 * its reconciler thread only.
 */
public final class VmOperationDeadlines implements Reconciler {
    private static final Duration PERIOD = Duration.ofMinutes(1);

    private final VmOperations operations;
    private final SystemMutations mutations;
    private final Clock clock;

    public VmOperationDeadlines(VmOperations operations, SystemMutations mutations, Clock clock) {
        this.operations = operations;
        this.mutations = mutations;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "vm-operations";
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public ReconcileReport reconcile() {
        List<String> overdue = operations.overdue(clock.instant());
        int changed = 0;
        List<String> problems = new ArrayList<>();
        for (String id : overdue) {
            switch (mutations.asSystem(
                    "vms",
                    draft -> operations.end(
                            draft,
                            VmEvent.OperationEnded.failed(
                                    id, "timeout", "the node did not report a result before the deadline")))) {
                case SystemMutations.Outcome.Applied applied -> changed++;
                case SystemMutations.Outcome.Unchanged unchanged -> {}
                case SystemMutations.Outcome.Refused(Problem problem) ->
                    problems.add(id + ": " + problem.code().code());
            }
        }
        return new ReconcileReport(overdue.size(), changed, problems);
    }
}
