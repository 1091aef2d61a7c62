package dev.vt.eventlog.raft;

import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.apply.PreparedBatch;
import dev.vt.eventlog.store.GroupApplier;
import dev.vt.eventlog.store.LogPosition;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A Raft entry that a majority has stored and that is waiting to be applied to the database.
 *
 * @param batches at least one
 * @param own the proposal, if this server proposed the entry; its callers may be waiting
 */
record CommittedEntry(
        LogPosition position,
        List<PreparedBatch> batches,
        @Nullable Proposal own) {
    CommittedEntry {
        batches = List.copyOf(batches);
    }

    /** Returns one part per batch, because each batch has its own result. */
    List<GroupApplier.Entry> parts() {
        return IntStream.range(0, batches.size())
                .<GroupApplier.Entry>mapToObj(Part::new)
                .toList();
    }

    int events() {
        return batches.stream().mapToInt(batch -> batch.batch().events().size()).sum();
    }

    /**
     * Reports that this process will not apply the entry; it is applied after a restart if necessary. Existing results
     * are kept.
     */
    void abandoned(String reason) {
        if (own != null) {
            own.unknown(reason);
        }
    }

    private final class Part implements GroupApplier.Entry {
        private final int number;

        Part(int number) {
            this.number = number;
        }

        @Override
        public PreparedBatch batch() {
            return batches.get(number);
        }

        /**
         * The entry counts as applied with its last batch. A server that stops between its batches applies all of them
         * again, and recognizes the earlier ones by their ids.
         */
        @Override
        public @Nullable LogPosition position() {
            return number == batches.size() - 1 ? position : null;
        }

        @Override
        public void applied(AppendResult answer) {
            if (own != null) {
                own.submissions().get(number).applied(answer);
            }
        }

        @Override
        public void failed(RuntimeException cause) {
            if (own != null) {
                own.submissions().get(number).answer().completeExceptionally(cause);
            }
        }
    }
}
