package dev.vt.control.previews.preview;

import static java.util.Objects.requireNonNull;

import dev.vt.control.postgres.api.TemporaryForks;
import dev.vt.control.previews.policy.PreviewPolicy;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Decides the next step for a preview. Pure. */
final class PreviewPlanner {
    /** @param policy null if previews are disabled */
    record Facts(Instant now, @Nullable PreviewPolicy policy, boolean envDeleted, TemporaryForks.Progress fork) {}

    sealed interface Step {
        record Wait() implements Step {}

        record Fork(PreviewPolicy policy, PreviewPolicy.Fork source) implements Step {}

        record Attach(String variable) implements Step {}

        /** Deletes a failed fork, so that the next update starts a new one. */
        record DiscardFork(String reason) implements Step {}

        record Deploy(PreviewPolicy policy) implements Step {}

        record Close(String reason) implements Step {}

        record Remove() implements Step {}
    }

    private PreviewPlanner() {}

    static Step next(Preview preview, Facts facts) {
        PreviewPolicy policy = facts.policy();
        if (preview.phase() == Preview.Phase.DELETING) {
            return new Step.Remove();
        }
        if (policy == null) {
            return new Step.Close("previews were disabled");
        }
        if (facts.envDeleted()) {
            return new Step.Close("its environment was deleted");
        }
        if (!facts.now().isBefore(preview.revision().expiresAt())) {
            return new Step.Close("it expired");
        }
        if (preview.phase() != Preview.Phase.PREPARING) {
            return new Step.Wait();
        }
        PreviewPolicy.Fork source = policy.settings().database();
        if (source == null) {
            return new Step.Deploy(policy);
        }
        return switch (facts.fork().state()) {
            case ABSENT -> new Step.Fork(policy, source);
            case DETACHED -> new Step.Attach(source.variable());
            case BUSY -> new Step.Wait();
            case FAILED -> new Step.DiscardFork(requireNonNull(facts.fork().detail()));
            case READY -> new Step.Deploy(policy);
        };
    }
}
