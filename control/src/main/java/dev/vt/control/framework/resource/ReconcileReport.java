package dev.vt.control.framework.resource;

import java.util.ArrayList;
import java.util.List;

/**
 * The result of one reconciler run.
 *
 * @param examined the number of items examined
 * @param changed the number of items changed
 * @param problems one line for each action that failed; no secrets
 */
public record ReconcileReport(int examined, int changed, List<String> problems) {
    public static final ReconcileReport NOTHING = new ReconcileReport(0, 0, List.of());

    public ReconcileReport {
        problems = List.copyOf(problems);
    }

    public static ReconcileReport of(int examined, int changed) {
        return new ReconcileReport(examined, changed, List.of());
    }

    /** Summarizes the outcomes of the attempted changes. */
    public static ReconcileReport of(int seen, List<SystemMutations.Outcome> outcomes) {
        List<String> problems = new ArrayList<>();
        int changed = 0;
        for (SystemMutations.Outcome outcome : outcomes) {
            switch (outcome) {
                case SystemMutations.Outcome.Applied applied -> changed++;
                case SystemMutations.Outcome.Unchanged unchanged -> {}
                case SystemMutations.Outcome.Refused(var problem) ->
                    problems.add(problem.code().code());
            }
        }
        return new ReconcileReport(seen, changed, problems);
    }
}
