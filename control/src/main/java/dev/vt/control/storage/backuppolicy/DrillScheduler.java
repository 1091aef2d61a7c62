package dev.vt.control.storage.backuppolicy;

import dev.vt.control.framework.resource.SystemMutations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Starts the drills that are due. The reconciler of each kind of subject calls it. Stateless. */
public final class DrillScheduler {
    /** A drill that is refused, for example for lack of space, must not block those behind it. */
    private static final int MAX_TRIES_PER_ORG = 10;

    private DrillScheduler() {}

    /** Starts at most one drill per org, and returns the outcome of each try. */
    public static List<SystemMutations.Outcome> startDue(
            BackupAdapter adapter, List<BackupSubject> subjects, SystemMutations system, Instant now) {
        List<SystemMutations.Outcome> outcomes = new ArrayList<>();
        for (List<BackupSubject> queue : BackupPlanner.drillQueues(subjects, now)) {
            for (BackupSubject subject : queue.subList(0, Math.min(MAX_TRIES_PER_ORG, queue.size()))) {
                String backupId = subject.newestRestorable().orElseThrow().backupId();
                outcomes.add(system.asSystem("storage", draft -> adapter.startDrill(draft, subject, backupId)));
                if (outcomes.getLast() instanceof SystemMutations.Outcome.Applied) {
                    break;
                }
            }
        }
        return outcomes;
    }
}
