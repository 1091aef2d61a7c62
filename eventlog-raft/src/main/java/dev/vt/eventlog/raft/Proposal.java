package dev.vt.eventlog.raft;

import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.store.LogPosition;
import java.util.List;
import java.util.Objects;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

/**
 * A proposed Raft entry, made of batches from this server's callers. It passes through Ratis as the request's message,
 * so that the leader can apply the prepared batches without decoding the entry. Compared by identity.
 */
final class Proposal implements Message {
    private final List<Submission> submissions;
    private final ByteString bytes;

    /**
     * The predecessor that the speculative results assume: a proposal or, if none was in flight, the position in
     * {@code base}.
     */
    private @Nullable Proposal behind;

    private @Nullable LogPosition base;
    private @Nullable List<AppendResult> answers;
    private @Nullable LogPosition position;
    private @Nullable LogPosition previous;
    private boolean committed;
    private boolean holds;
    private boolean taken;

    /** @param submissions at least one */
    Proposal(List<Submission> submissions) {
        this.submissions = List.copyOf(submissions);
        this.bytes = UnsafeByteOperations.unsafeWrap(
                EntryCodec.write(submissions.stream().map(Submission::bytes).toList()));
    }

    List<Submission> submissions() {
        return submissions;
    }

    @Override
    public ByteString getContent() {
        return bytes;
    }

    /**
     * Records the results that the batches have if this entry directly follows the given predecessor.
     *
     * @param behind the predecessor if it is still in flight; otherwise null
     * @param base otherwise the predecessor's position, or null in an empty log
     * @return whether the results are now certain and may be reported
     */
    synchronized boolean speculate(@Nullable Proposal behind, @Nullable LogPosition base, List<AppendResult> answers) {
        if (this.answers != null) {
            return false;
        }
        this.behind = behind;
        this.base = base;
        this.answers = List.copyOf(answers);
        return resolve();
    }

    /**
     * Records that a majority has the entry on disk.
     *
     * @param previous the position of the last entry with batches before it; null if there is none
     * @return the same as {@link #speculate}
     */
    synchronized boolean commit(LogPosition position, @Nullable LogPosition previous) {
        this.position = position;
        this.previous = previous;
        committed = true;
        return resolve();
    }

    /** Checks that the speculative results assumed the entry's actual predecessor. */
    private boolean resolve() {
        if (!committed || answers == null) {
            return false;
        }
        holds = behind == null ? Objects.equals(base, previous) : behind.holdsAt(previous);
        // Otherwise each proposal would keep all earlier ones reachable.
        behind = null;
        return holds;
    }

    private synchronized boolean holdsAt(@Nullable LogPosition place) {
        return holds && Objects.equals(position, place);
    }

    synchronized boolean holds() {
        return holds;
    }

    /** Records that the apply thread has received the committed entry. */
    void take() {
        taken = true;
    }

    /** Called only on the apply thread. */
    boolean isTaken() {
        return taken;
    }

    /** @throws IllegalStateException if it is not committed */
    synchronized LogPosition position() {
        return Objects.requireNonNull(position, "not committed");
    }

    /** Completes the callers' appends. Call it only once the results are certain. */
    void acknowledge() {
        List<AppendResult> certain;
        synchronized (this) {
            certain = Objects.requireNonNull(answers, "no speculative results");
        }
        for (int i = 0; i < certain.size(); i++) {
            submissions.get(i).answer().complete(certain.get(i));
        }
    }

    /** Reports an unknown outcome. Batches that already have a result keep it. */
    void unknown(String reason) {
        submissions.forEach(submission -> submission.unknown(reason));
    }
}
