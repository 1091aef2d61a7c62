package dev.vt.control.framework.resource;

import dev.vt.eventlog.Actor;
import dev.vt.eventlog.EventLog;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Problem;
import java.time.Clock;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Runs mutations for reconcilers, agents and edges. They have no HTTP request and no receipt, and are retried like
 * those of {@link Mutations}. Thread-safe.
 */
public final class SystemMutations {
    /** The result of a mutation. */
    public sealed interface Outcome {
        /**
         * The batch was committed.
         *
         * @param eventId the id of its last event
         */
        record Applied(long eventId) implements Outcome {}

        /** The draft was empty, because the desired state already holds. */
        record Unchanged() implements Outcome {}

        record Refused(Problem problem) implements Outcome {}
    }

    private final Commits commits;
    private final Leadership leadership;
    private final IdSource ids;

    public SystemMutations(EventLog log, Leadership leadership, Clock clock, IdSource ids) {
        this.commits = new Commits(log, clock, ids);
        this.leadership = leadership;
        this.ids = ids;
    }

    /**
     * Runs as the actor {@code system/<component>}, fenced by the leader's epoch. A follower refuses with
     * {@code no_leader}.
     */
    public Outcome asSystem(String component, Consumer<Draft> attempt) {
        return run(Actor.system(component), attempt);
    }

    /** Runs as the given actor, for example the node that sent a report. Only {@code system} actors are fenced. */
    public Outcome run(Actor actor, Consumer<Draft> attempt) {
        return run(actor, actor.type().equals("system"), attempt);
    }

    /**
     * Runs as the actor {@code system/<component>} without a fence, for work that depends on this server's own files. A
     * follower appends through the leader, so the draft needs a precondition for each fact that it read.
     */
    public Outcome onAnyServer(String component, Consumer<Draft> attempt) {
        return run(Actor.system(component), false, attempt);
    }

    private Outcome run(Actor actor, boolean fenced, Consumer<Draft> attempt) {
        for (int tries = 0; tries <= Commits.MAX_RETRIES; tries++) {
            Draft draft = commits.draft(actor);
            if (fenced) {
                OptionalLong epoch = leadership.epoch();
                if (epoch.isEmpty()) {
                    return new Outcome.Refused(Problem.of(ErrorCode.NO_LEADER, "this server is not the leader"));
                }
                draft.require(new Precondition.Fence(epoch.getAsLong()));
            }
            attempt.accept(draft);
            Problem refusal = draft.refusal();
            if (refusal != null) {
                return new Outcome.Refused(refusal);
            }
            if (draft.appendsNothing()) {
                return new Outcome.Unchanged();
            }
            switch (commits.commit(draft, ids.next("req"), null)) {
                case Commits.Outcome.Committed(long first, long last) -> {
                    return new Outcome.Applied(last);
                }
                case Commits.Outcome.Refused(Problem problem) -> {
                    return new Outcome.Refused(problem);
                }
                case Commits.Outcome.LostRace(String kind) -> {}
            }
        }
        return new Outcome.Refused(Commits.concurrentUpdate());
    }
}
