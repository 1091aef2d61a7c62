package dev.vt.eventlog.apply;

import dev.vt.eventlog.AppendResult;
import dev.vt.eventlog.AppendResult.Applied;
import dev.vt.eventlog.AppendResult.Rejected;
import dev.vt.eventlog.ApplyHaltedException;
import dev.vt.eventlog.Batch;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.InvalidEventException;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.Projection;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/**
 * Applies batches, as a deterministic function of the batches and the database. The result does not depend on how
 * batches are grouped into transactions. The caller owns the transaction and the thread. Immutable.
 */
public final class BatchApplier {
    private final EventSchemas schemas;
    private final List<Projection> core;
    private final Map<String, List<String>> keyColumns;

    /** @param core in the order in which they run for each event */
    public BatchApplier(EventSchemas schemas, List<Projection> core) {
        this.schemas = schemas;
        this.core = List.copyOf(core);
        this.keyColumns = CoreFacts.keyColumns(core);
    }

    /**
     * Performs the checks that do not depend on ordering, on the proposer's thread.
     *
     * @throws InvalidEventException if the batch is invalid
     */
    public PreparedBatch prepare(Batch batch) {
        for (Precondition precondition : batch.preconditions()) {
            CoreFacts.check(precondition, keyColumns);
        }
        return PreparedBatch.of(batch, schemas);
    }

    /**
     * Locks the log's head and applies a group of batches in order, within the caller's transaction.
     *
     * @param end additional statements to send with the group's writes
     * @return one result per batch, {@link Applied} or {@link Rejected}; valid only if the transaction commits
     * @throws ApplyHaltedException if an event is unknown or a projection failed; the transaction must be rolled back
     */
    public List<AppendResult> apply(Handle tx, List<PreparedBatch> group, RoundTrip end) {
        BatchGroup all = open(tx);
        List<AppendResult> answers = all.add(group);
        all.write(end);
        return answers;
    }

    /** Opens a group within the caller's transaction, to which batches can be added incrementally. */
    public BatchGroup open(Handle tx) {
        return new BatchGroup(tx, schemas, core, new CoreFacts(tx, keyColumns));
    }
}
