package dev.vt.control.storage.move;

import dev.vt.control.storage.volumebackup.VolumeJobs;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Decides the next action of a move. Pure. */
final class MovePlanner {
    /** The timeout for the process to stop, or for its node to be fenced. */
    static final Duration STOP_TIMEOUT = Duration.ofHours(1);

    /** The timeout for the process to become ready with the new volume. The old volume is retained until it is. */
    static final Duration START_TIMEOUT = Duration.ofMinutes(15);

    /**
     * The state that the next action depends on.
     *
     * @param unchanged whether the old volume exists and its attachment, or lack of one, is unchanged since the move
     *     started
     * @param used whether an instance may still write to it
     * @param job the backup or restore of this step
     * @param ready whether the process is ready with the new volume, or is scaled to zero
     */
    record Facts(
            boolean unchanged,
            boolean used,
            VolumeJobs.Outcome job,
            boolean ready,
            Duration inStep,
            boolean sourceOnline,
            boolean targetOnline) {}

    sealed interface Next {
        enum Act implements Next {
            WAIT,
            /** Stop the process and enter {@link MoveStep#STOPPING}. */
            STOP,
            SAVE,
            RESTORE,
            /** Replace the old volume with the new one. */
            REPLACE,
            /** Delete the old volume: the move succeeded. */
            FINISH
        }

        record Fail(String reasonCode, @Nullable String detail) implements Next {}
    }

    private MovePlanner() {}

    static Next next(MoveStep step, boolean attached, Facts facts) {
        if (step != MoveStep.STARTING && !facts.unchanged()) {
            return new Next.Fail("volume_changed", "the volume was deleted, attached or detached during the move");
        }
        if (step != MoveStep.STARTING && !facts.targetOnline()) {
            return new Next.Fail("node_offline", "the target node is offline");
        }
        if (step.compareTo(MoveStep.RESTORING) < 0 && !facts.sourceOnline()) {
            return new Next.Fail("node_offline", "the source node is offline");
        }
        return switch (step) {
            // An unattached volume cannot change, so it needs no second backup.
            case COPYING -> after(facts, attached ? Next.Act.STOP : Next.Act.RESTORE);
            case STOPPING ->
                facts.used()
                        ? waiting(facts, STOP_TIMEOUT, "stop_timeout", "an instance may still use the volume")
                        : Next.Act.SAVE;
            case SAVING -> after(facts, Next.Act.RESTORE);
            case RESTORING -> after(facts, Next.Act.REPLACE);
            case STARTING ->
                facts.ready()
                        ? Next.Act.FINISH
                        : waiting(
                                facts,
                                START_TIMEOUT,
                                "not_ready",
                                "the new volume is in place, but the process is not ready; the old volume is kept");
        };
    }

    private static Next after(Facts facts, Next.Act next) {
        String failure = facts.job().failure();
        if (failure != null) {
            return new Next.Fail(failure, null);
        }
        return facts.job().ended() ? next : Next.Act.WAIT;
    }

    private static Next waiting(Facts facts, Duration within, String reasonCode, String detail) {
        return facts.inStep().compareTo(within) < 0 ? Next.Act.WAIT : new Next.Fail(reasonCode, detail);
    }
}
