package dev.vt.control.framework.resource;

import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.Safeguards;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.EventLog;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the mutations of the HTTP API: builds a draft, appends it, and responds with the resource and a receipt. Handles
 * idempotency keys, {@code If-Match} and retries. Thread-safe; runs on the caller's thread.
 *
 * <p>The idempotency record is written in the same batch as the events, on the condition that it does not exist. If two
 * servers receive the same request, one commits it and the other replays the response.
 */
public final class Mutations {
    private static final String IDEMPOTENCY = "idempotency";

    private final Commits commits;
    private final StateReader state;
    private final Leadership leadership;
    private final Supplier<Duration> idempotencyRetention;

    /** @param idempotencyRetention how long the response to an idempotency key is retained */
    public Mutations(
            EventLog log,
            StateReader state,
            Leadership leadership,
            Supplier<Duration> idempotencyRetention,
            Clock clock,
            IdSource ids) {
        this.commits = new Commits(log, clock, ids);
        this.state = state;
        this.leadership = leadership;
        this.idempotencyRetention = idempotencyRetention;
    }

    /**
     * @param attempt fills the draft; runs up to four times and must read its facts again each time
     * @param reader reads the draft's resource after the commit
     * @throws ProblemException if the attempt or the log refuses the mutation
     */
    public Reply run(Call call, Consumer<Draft> attempt, ResourceReader reader) {
        return run(call, call.caller().actor(), attempt, reader);
    }

    /** Runs a mutation of a public endpoint, such as bootstrap, where the actor follows from the request itself. */
    public Reply run(Call call, Actor actor, Consumer<Draft> attempt, ResourceReader reader) {
        if (leadership.epoch().isEmpty()) {
            throw new ProblemException(
                    Problem.of(ErrorCode.NO_LEADER, "this server is not the leader; send the request to the leader"));
        }
        Optional<IdempotencyKey> key = IdempotencyKey.of(call, actor);
        String requestHash = key.isPresent() ? IdempotencyKey.requestHash(call) : "";
        for (int tries = 0; tries <= Commits.MAX_RETRIES; tries++) {
            Optional<Reply> replay = key.flatMap(k -> replay(k, actor, requestHash, reader));
            if (replay.isPresent()) {
                return replay.get();
            }
            Draft draft = commits.draft(actor);
            attempt.accept(draft);
            checkRefused(draft, call);
            checkAudited(draft, call);
            MutationResult result =
                    MutationResult.of(draft, requestHash, call.endpoint().operation(), call.requestId());
            Optional<Reply> reply = append(draft, result, call, key, reader);
            if (reply.isPresent()) {
                return reply.get();
            }
        }
        throw new ProblemException(Commits.concurrentUpdate());
    }

    private Optional<Reply> replay(IdempotencyKey key, Actor actor, String requestHash, ResourceReader reader) {
        return state.side(IDEMPOTENCY, key.record()).map(record -> {
            MutationResult first = MutationResult.parse(record.content());
            if (!first.requestHash().equals(requestHash)) {
                throw new ProblemException(
                        Problem.of(ErrorCode.IDEMPOTENCY_KEY_REUSE, "this Idempotency-Key was used for another request")
                                .withHint("use a new key"));
            }
            Long eventId = first.changed() ? commits.lastEventOf(first.batchId(), actor, first.requestId()) : null;
            return first.reply("replayed", eventId, null, reader);
        });
    }

    /**
     * An audited operation must write its audit record in the same batch. Anything else is a bug, and is not committed.
     */
    private static void checkAudited(Draft draft, Call call) {
        Safeguards rule = call.endpoint().safeguards();
        boolean recorded = draft.events().stream()
                .anyMatch(event -> event.type().equals("audit.recorded")
                        && event.payload().path("action").asText().equals(rule.action()));
        if (rule.audited() && !draft.events().isEmpty() && !recorded) {
            throw new IllegalStateException(call.endpoint().operation() + " does not record " + rule.action());
        }
    }

    private static void checkRefused(Draft draft, Call call) {
        Problem refusal = draft.refusal();
        if (refusal != null) {
            throw new ProblemException(refusal);
        }
        OptionalInt wanted = call.ifMatch();
        Integer version = draft.targetVersion();
        // A request that changes nothing succeeds even with a stale If-Match.
        boolean stale = wanted.isPresent() && version != null && wanted.getAsInt() != version;
        if (stale && !draft.events().isEmpty()) {
            throw new ProblemException(
                    Problem.of(ErrorCode.VERSION_CONFLICT, "the resource has changed since it was read")
                            .withDetails(Map.of("current_version", version)));
        }
    }

    /** Returns empty if the attempt lost a race and should be repeated. */
    private Optional<Reply> append(
            Draft draft, MutationResult result, Call call, Optional<IdempotencyKey> key, ResourceReader reader) {
        String status = result.changed() ? "applied" : "unchanged";
        if (draft.appendsNothing() && key.isEmpty()) {
            return Optional.of(result.reply(status, null, null, reader));
        }
        key.ifPresent(k -> {
            draft.requireFirst(new Precondition.Side(IDEMPOTENCY, k.record(), 0));
            draft.side(new SideOperation.Put(
                    IDEMPOTENCY, k.record(), result.bytes(), draft.now().plus(idempotencyRetention.get())));
        });
        return switch (commits.commit(
                draft, call.requestId(), call.idempotencyKey().orElse(null))) {
            case Commits.Outcome.Committed(long first, long last) ->
                Optional.of(result.reply(status, result.changed() ? last : null, draft.oneTimeSecret(), reader));
            case Commits.Outcome.LostRace(String kind) -> Optional.empty();
            case Commits.Outcome.Refused(Problem problem) -> throw new ProblemException(problem);
        };
    }
}
