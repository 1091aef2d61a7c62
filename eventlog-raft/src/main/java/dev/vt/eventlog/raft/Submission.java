package dev.vt.eventlog.raft;

import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.apply.PreparedBatch;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** A batch that a local caller is waiting for. Compared by identity. */
final class Submission {
    private final PreparedBatch batch;
    private final byte[] bytes;
    private final CompletableFuture<AppendResult> answer = new CompletableFuture<>();

    Submission(PreparedBatch batch) {
        this.batch = batch;
        this.bytes = BatchCodec.write(batch);
    }

    PreparedBatch batch() {
        return batch;
    }

    /** Returns the encoded batch. The caller must not modify the array. */
    byte[] bytes() {
        return bytes;
    }

    /** Returns the future result. The first completion wins. */
    CompletableFuture<AppendResult> answer() {
        return answer;
    }

    /**
     * Records the result of apply.
     *
     * @throws IllegalStateException if the caller was already given a different result
     */
    void applied(AppendResult result) {
        if (!answer.complete(result)
                && answer.state() == Future.State.SUCCESS
                && !(answer.resultNow() instanceof AppendResult.Unknown)
                && !answer.resultNow().equals(result)) {
            throw new IllegalStateException("batch " + batch.batch().batchId() + " was answered with "
                    + answer.resultNow() + " but was applied as " + result);
        }
    }

    /** Reports an unknown outcome. If the batch is in flight, it may still be applied. */
    void unknown(String reason) {
        answer.complete(new AppendResult.Unknown(reason));
    }
}
