package dev.vt.control.storage.move;

import dev.vt.control.storage.job.VolumeJobs;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Pure: what a move does next (storage.md §7). */
final class MovePlanner {
    /** For a process to end, or its node to be fenced. */
    static final Duration STOPS_WITHIN = Duration.ofHours(1);

    /** For the process to be ready with the new volume; the old one is kept as long as it is not. */
    static final Duration STARTS_WITHIN = Duration.ofMinutes(15);

    /**
     * @param asItWas the old volume is there, and has the attachment that it had when the move began, or none
     * @param used an instance may write to it
     * @param job the backup or restore of this step
     * @param ready the process runs with the new volume, or is not to run
     */
    record Facts(
            boolean asItWas,
            boolean used,
            VolumeJobs.Outcome job,
            boolean ready,
            Duration inStep,
            boolean sourceOnline,
            boolean targetOnline) {}

    sealed interface Next {
        enum Act implements Next {
            WAIT,
            /** Tell the process to stop, for {@link MoveStep#STOPPING}. */
            STOP,
            SAVE,
            RESTORE,
            /** Put the new volume into the old one's place. */
            REPLACE,
            /** Delete the old volume: the move succeeded. */
            FINISH
        }

        record Fail(String reasonCode, @Nullable String detail) implements Next {}
    }

    private MovePlanner() {}

    static Next next(MoveStep step, boolean attached, Facts facts) {
        if (step != MoveStep.STARTING && !facts.asItWas()) {
            return new Next.Fail("volume_changed", "the volume was deleted, attached or detached meanwhile");
        }
        if (step != MoveStep.STARTING && !facts.targetOnline()) {
            return new Next.Fail("node_offline", "the node that the volume was to go to is offline");
        }
        if (step.compareTo(MoveStep.RESTORING) < 0 && !facts.sourceOnline()) {
            return new Next.Fail("node_offline", "the node that has the volume is offline");
        }
        return switch (step) {
            // What nobody writes to needs no second backup.
            case COPYING -> after(facts, attached ? Next.Act.STOP : Next.Act.RESTORE);
            case STOPPING ->
                facts.used()
                        ? waiting(facts, STOPS_WITHIN, "stop_timeout", "an instance may still use the volume")
                        : Next.Act.SAVE;
            case SAVING -> after(facts, Next.Act.RESTORE);
            case RESTORING -> after(facts, Next.Act.REPLACE);
            case STARTING ->
                facts.ready()
                        ? Next.Act.FINISH
                        : waiting(
                                facts,
                                STARTS_WITHIN,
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
