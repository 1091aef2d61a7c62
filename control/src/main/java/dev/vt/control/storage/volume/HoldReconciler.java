package dev.vt.control.storage.volume;

import dev.vt.control.cluster.config.section.StorageSection;
import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.Problem;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Ends the hold on deleted volumes when their undelete period is over, so that nodes free their data. Runs on its
 * reconciler thread only.
 */
final class HoldReconciler implements Reconciler {
    private static final Duration PERIOD = Duration.ofMinutes(5);
    private static final int MAX_PER_PASS = 100;

    private final Volumes volumes;
    private final StateReader state;
    private final SystemMutations system;
    private final Supplier<StorageSection> config;
    private final Clock clock;

    HoldReconciler(
            Volumes volumes, StateReader state, SystemMutations system, Supplier<StorageSection> config, Clock clock) {
        this.volumes = volumes;
        this.state = state;
        this.system = system;
        this.config = config;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "volume-hold";
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("config.");
    }

    @Override
    public ReconcileReport reconcile() {
        Instant now = RetentionTime.now(state, clock);
        List<String> due = state.read(handle -> handle.createQuery("""
                        SELECT id FROM volumes WHERE deleted_at <= :until AND status NOT IN ('deleting', 'deleted')
                        ORDER BY deleted_at, id LIMIT :most""")
                .bind("until", now.minus(config.get().undeleteWithin()).atOffset(ZoneOffset.UTC))
                .bind("most", MAX_PER_PASS)
                .mapTo(String.class)
                .list());
        List<String> problems = new ArrayList<>();
        int changed = 0;
        for (String id : due) {
            switch (system.asSystem(
                    "storage",
                    draft -> volumes.find(id).ifPresent(volume -> {
                        draft.expect(volume.key(), volume.row().resourceVersion());
                        draft.decided(
                                VolumeDecider.decide(
                                        volume.state(), new VolumeCommand.EndHold(), VolumeDecider.Facts.NONE),
                                event -> VolumeEvent.CODEC.encode(volume.key(), volume.owner(), event));
                    }))) {
                case SystemMutations.Outcome.Applied applied -> changed++;
                case SystemMutations.Outcome.Unchanged unchanged -> {}
                case SystemMutations.Outcome.Refused(Problem problem) ->
                    problems.add(id + ": " + problem.code().code());
            }
        }
        return new ReconcileReport(due.size(), changed, problems);
    }
}
