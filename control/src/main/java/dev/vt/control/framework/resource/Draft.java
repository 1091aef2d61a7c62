package dev.vt.control.framework.resource;

import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.Decision;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.IdSource;
import dev.vt.kernel.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The events, preconditions and receipt that one attempt of a mutation builds. Every attempt gets a new draft, which
 * one thread uses.
 *
 * <p>It also supplies the current time and new ids, which a decider must not obtain itself.
 */
public final class Draft {
    /**
     * A precondition and the handling of its failure.
     *
     * @param otherwise the error to report; null for the default of the precondition's kind
     * @param race whether a failure repeats the attempt instead
     */
    record Required(Precondition precondition, @Nullable Problem otherwise, boolean race) {}

    private final String batchId;
    private final Actor actor;
    private final Instant now;
    private final IdSource ids;
    private final List<Required> required = new ArrayList<>();
    private final List<NewEvent> events = new ArrayList<>();
    private final List<SideOperation> sideOperations = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();
    private final Map<String, String> resultIds = new LinkedHashMap<>();
    private int status = 200;
    private @Nullable AggregateKey target;
    private @Nullable Integer targetVersion;
    private @Nullable String resourceId;
    private @Nullable String waitKind;
    private @Nullable String waitId;
    private @Nullable String oneTimeSecret;
    private @Nullable Problem refusal;

    Draft(String batchId, Actor actor, Instant now, IdSource ids) {
        this.batchId = batchId;
        this.actor = actor;
        this.now = now;
        this.ids = ids;
    }

    public Actor actor() {
        return actor;
    }

    /** Returns the time of this attempt, truncated to microseconds. */
    public Instant now() {
        return now;
    }

    public String newId(String prefix) {
        return ids.next(prefix);
    }

    /**
     * Sets the aggregate that the request is about. It must still have this version when the batch is applied, and an
     * {@code If-Match} header must name that version.
     */
    public Draft target(AggregateKey aggregate, int version) {
        target = aggregate;
        targetVersion = version;
        return expect(aggregate, version);
    }

    /** Exempts the request from the {@code If-Match} check that {@link #target} set up. */
    public Draft ignoreIfMatch() {
        targetVersion = null;
        return this;
    }

    /** Requires that another aggregate still has the version that was read. Otherwise the attempt is repeated. */
    public Draft expect(AggregateKey aggregate, int version) {
        return require(new Precondition.Seq(aggregate, version));
    }

    /**
     * Adds a precondition with the default error of its kind. A failed {@code seq} or {@code row} precondition repeats
     * the attempt.
     */
    public Draft require(Precondition precondition) {
        required.add(new Required(precondition, null, false));
        return this;
    }

    /** Adds a precondition whose failure is reported as the given problem. */
    public Draft require(Precondition precondition, Problem otherwise) {
        required.add(new Required(precondition, otherwise, false));
        return this;
    }

    /**
     * Adds a precondition that is evaluated first, so that a duplicate request is replayed and not refused because of
     * its own effects.
     */
    void requireFirst(Precondition precondition) {
        required.addFirst(new Required(precondition, null, false));
    }

    public Draft require(Precondition precondition, ErrorCode otherwise, String detail) {
        return require(precondition, Problem.of(otherwise, detail));
    }

    /**
     * Adds a precondition whose failure repeats the attempt. Use it to claim something that was free when it was read.
     */
    public Draft race(Precondition precondition) {
        required.add(new Required(precondition, null, true));
        return this;
    }

    public Draft append(NewEvent event) {
        events.add(event);
        return this;
    }

    /** Appends the events that a decider accepted, or records its refusal. Returns whether there were events. */
    public <E> boolean decided(Decision<E> decision, Function<E, NewEvent> encode) {
        return switch (decision) {
            case Decision.Refused<E>(Problem problem) -> {
                refuse(problem);
                yield false;
            }
            case Decision.Accepted<E>(List<E> accepted) -> {
                accepted.forEach(event -> append(encode.apply(event)));
                yield !accepted.isEmpty();
            }
        };
    }

    public Draft side(SideOperation operation) {
        sideOperations.add(operation);
        return this;
    }

    /** Refuses the mutation, so that nothing is appended. Only the first refusal is reported. */
    public Draft refuse(Problem problem) {
        if (refusal == null) {
            refusal = problem;
        }
        return this;
    }

    /** Runs an attempt on a scratch draft and adopts only its refusal. Preconditions are not evaluated. */
    public void rehearse(Consumer<Draft> attempt) {
        Draft scratch = new Draft(batchId, actor, now, ids);
        attempt.accept(scratch);
        Problem refused = scratch.refusal;
        if (refused != null) {
            refuse(refused);
        }
    }

    public Draft change(Change change) {
        changes.add(change);
        return this;
    }

    /** Adds an id to the receipt. Add parents first. */
    public Draft id(String kind, String id) {
        resultIds.put(kind, id);
        return this;
    }

    /** Sets the resource that the response shows. Without it, the response's resource is null. */
    public Draft resource(String id) {
        resourceId = id;
        return this;
    }

    /** Responds with 201 if events were appended. */
    public Draft created() {
        status = 201;
        return this;
    }

    /** Responds with 202 and names the operation that the client can wait for. */
    public Draft started(String kind, String id) {
        status = 202;
        waitKind = kind;
        waitId = id;
        return this;
    }

    /** Names the operation that the client can wait for, without changing the status. */
    public Draft waitFor(String kind, String id) {
        waitKind = kind;
        waitId = id;
        return this;
    }

    /** Sets a one-time secret. It appears only in this response, is never stored, and is null in a replay. */
    public Draft secret(String value) {
        oneTimeSecret = value;
        return this;
    }

    String batchId() {
        return batchId;
    }

    List<Required> required() {
        return required;
    }

    List<NewEvent> events() {
        return events;
    }

    List<SideOperation> sideOperations() {
        return sideOperations;
    }

    List<Change> changes() {
        return changes;
    }

    Map<String, String> resultIds() {
        return resultIds;
    }

    int status() {
        return status;
    }

    @Nullable
    Integer targetVersion() {
        return targetVersion;
    }

    /**
     * Returns the version that the response's resource has after this draft, or null if that resource is not the
     * target.
     */
    @Nullable
    Integer writtenVersion() {
        AggregateKey about = target;
        if (about == null || targetVersion == null || !about.id().equals(resourceId)) {
            return null;
        }
        return targetVersion
                + (int) events.stream()
                        .filter(event -> event.aggregate().equals(about))
                        .count();
    }

    @Nullable
    String resourceId() {
        return resourceId;
    }

    @Nullable
    String waitKind() {
        return waitKind;
    }

    @Nullable
    String waitId() {
        return waitId;
    }

    @Nullable
    String oneTimeSecret() {
        return oneTimeSecret;
    }

    @Nullable
    Problem refusal() {
        return refusal;
    }

    boolean appendsNothing() {
        return events.isEmpty() && sideOperations.isEmpty();
    }
}
