package dev.vt.eventlog.apply;

import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.AppendResult.Applied;
import dev.vt.eventlog.AppendResult.Rejected;
import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.ClockEvents;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * Batches that are applied in order in one transaction. Each result is known as soon as its batch is added; the log's
 * own rows are written together at the end. Used by one thread, within the transaction.
 */
public final class BatchGroup {
    private static final Duration SWEEP_EVERY = Duration.ofMinutes(1);

    private final Handle tx;
    private final EventSchemas schemas;
    private final List<Projection> core;
    private final CoreFacts facts;
    private final WorkingSet state;
    private LogHead head = LogHead.EMPTY;
    private boolean locked;

    BatchGroup(Handle tx, EventSchemas schemas, List<Projection> core, CoreFacts facts) {
        this.tx = tx;
        this.schemas = schemas;
        this.core = core;
        this.facts = facts;
        this.state = new WorkingSet(tx);
    }

    /**
     * Applies more batches. The first call locks the log's head. Core views are written when this returns.
     *
     * @return one result per batch, {@link Applied} or {@link Rejected}; valid only if the transaction commits
     * @throws ApplyHaltedException if an event is unknown or a projection failed; the transaction must be rolled back
     */
    public List<AppendResult> add(List<PreparedBatch> batches) {
        state.load(batches);
        if (!locked) {
            head = state.logHead();
            locked = true;
        }
        List<AppendResult> answers = new ArrayList<>(batches.size());
        for (PreparedBatch prepared : batches) {
            answers.add(add(prepared));
        }
        ViewWrites.of(tx).send();
        return answers;
    }

    private AppendResult add(PreparedBatch prepared) {
        Batch batch = prepared.batch();
        AppendResult known = state.answer(batch.batchId());
        if (known != null) {
            return known;
        }
        LogHead raised = raise(head, batch);
        AppendResult answer = new Preconditions(state, raised, facts).check(batch.preconditions());
        if (answer == null) {
            state.acceptClaims();
            head = append(raised, prepared);
            answer = new Applied(Math.min(raised.eventId() + 1, head.eventId()), head.eventId());
        } else {
            state.dropClaims();
            head = withIndex(head, head.appliedIndex() + 1);
        }
        // Use the advanced log time even for a rejected batch, so that its result is retained as long as any other.
        state.keepAnswer(batch.batchId(), answer, raised);
        if (!head.logTime().isBefore(head.sweptAt().plus(SWEEP_EVERY))) {
            state.sweep(head.logTime());
            head = swept(head);
        }
        return answer;
    }

    /** The newest event so far; 0 before the first batch was added. */
    public long eventId() {
        return head.eventId();
    }

    /**
     * Writes the log's own rows. No batch may be added afterwards.
     *
     * @param end additional statements to send with the group's writes
     */
    public void write(RoundTrip end) {
        head.store(end);
        state.write(end);
    }

    private LogHead append(LogHead raised, PreparedBatch prepared) {
        Batch batch = prepared.batch();
        LogHead last = raised;
        for (int i = 0; i < batch.events().size(); i++) {
            String payload = prepared.payloads().get(i);
            StoredEvent event = number(last, batch, i, payload);
            state.add(event, payload);
            project(event);
            last = after(last, event);
        }
        for (SideOperation operation : batch.sideOperations()) {
            state.apply(operation, last.logTime());
        }
        return last;
    }

    private StoredEvent number(LogHead last, Batch batch, int index, String payload) {
        NewEvent event = batch.events().get(index);
        if (!schemas.knows(event.type(), event.version())) {
            throw new ApplyHaltedException(
                    "unknown event " + event.type() + "@" + event.version() + " in batch " + batch.batchId());
        }
        StoredEvent numbered = new StoredEvent(
                last.eventId() + 1,
                last.occurredAt(),
                event.aggregate(),
                state.head(event.aggregate()).seq() + 1,
                event.type(),
                event.version(),
                batch.actor(),
                event.owner(),
                batch.requestId(),
                batch.batchId(),
                index,
                batch.idempotencyKey(),
                event.correlationId(),
                event.causationId(),
                event.payload(),
                "");
        return withHash(numbered, Chain.next(last.chainHash(), numbered, payload));
    }

    /** Runs the core projections in order, on the latest version of the event. */
    private void project(StoredEvent event) {
        StoredEvent lifted = schemas.lift(event);
        for (Projection projection : core) {
            if (projection.handles(event.type())) {
                ViewWrites.of(tx).project(projection, lifted);
            }
        }
    }

    private static LogHead raise(LogHead head, Batch batch) {
        Instant proposed = batch.proposedAt().truncatedTo(ChronoUnit.MICROS);
        if (!batch.events().isEmpty() && batch.events().getFirst().type().equals(ClockEvents.REWOUND)) {
            return new LogHead(
                    head.appliedIndex() + 1,
                    head.eventId(),
                    head.chainHash(),
                    proposed,
                    proposed,
                    proposed,
                    head.epoch());
        }
        return new LogHead(
                head.appliedIndex() + 1,
                head.eventId(),
                head.chainHash(),
                batch.events().isEmpty() ? head.occurredAt() : later(head.occurredAt(), proposed),
                later(head.logTime(), proposed),
                head.sweptAt(),
                head.epoch());
    }

    private static LogHead after(LogHead head, StoredEvent event) {
        return new LogHead(
                head.appliedIndex(),
                event.eventId(),
                event.chainHash(),
                head.occurredAt(),
                head.logTime(),
                switch (event.type()) {
                    case ClockEvents.JUMPED ->
                        Instant.parse(event.payload().path("hold_until").asText())
                                .truncatedTo(ChronoUnit.MICROS);
                    case ClockEvents.CONFIRMED -> Instant.EPOCH;
                    default -> head.sweptAt();
                },
                event.type().equals("cluster.leader_changed")
                        ? event.payload().path("epoch").longValue()
                        : head.epoch());
    }

    private static LogHead withIndex(LogHead head, long index) {
        return new LogHead(
                index,
                head.eventId(),
                head.chainHash(),
                head.occurredAt(),
                head.logTime(),
                head.sweptAt(),
                head.epoch());
    }

    private static LogHead swept(LogHead head) {
        return new LogHead(
                head.appliedIndex(),
                head.eventId(),
                head.chainHash(),
                head.occurredAt(),
                head.logTime(),
                head.logTime(),
                head.epoch());
    }

    private static Instant later(Instant a, Instant b) {
        return a.isAfter(b) ? a : b;
    }

    private static StoredEvent withHash(StoredEvent event, String hash) {
        return new StoredEvent(
                event.eventId(),
                event.occurredAt(),
                event.aggregate(),
                event.aggregateSeq(),
                event.type(),
                event.version(),
                event.actor(),
                event.owner(),
                event.requestId(),
                event.batchId(),
                event.batchIndex(),
                event.idempotencyKey(),
                event.correlationId(),
                event.causationId(),
                event.payload(),
                hash);
    }
}
