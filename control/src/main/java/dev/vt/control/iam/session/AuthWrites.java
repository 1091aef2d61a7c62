package dev.vt.control.iam.session;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Leadership;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Actor;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.util.function.Consumer;

/**
 * Appends events for requests that have no authenticated caller yet or return no receipt: sign-in, device login and
 * token refresh. Works only on the leader. Thread-safe.
 */
public final class AuthWrites {
    private final SystemMutations mutations;
    private final Leadership leadership;

    public AuthWrites(SystemMutations mutations, Leadership leadership) {
        this.mutations = mutations;
        this.leadership = leadership;
    }

    /**
     * @param attempt may run several times, and must read its facts again each time
     * @throws ProblemException if the attempt or the log refuses the change
     */
    public void run(Actor actor, Consumer<Draft> attempt) {
        if (leadership.epoch().isEmpty()) {
            throw new ProblemException(
                    Problem.of(ErrorCode.NO_LEADER, "this server is not the leader; send the request to the leader"));
        }
        if (mutations.run(actor, attempt) instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
    }

    /** Returns whether this server is the leader. */
    public boolean leads() {
        return leadership.epoch().isPresent();
    }
}
