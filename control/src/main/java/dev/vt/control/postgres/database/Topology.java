package dev.vt.control.postgres.database;

import dev.vt.control.postgres.replication.Replication;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The members of a database, and how their state came about.
 *
 * @param fault why the standby is not in sync, unless that was planned
 * @param inSyncUntil the standby has the commits up to about this time; null while it is in sync, or if its copy never was
 */
public record Topology(
        Replication state, @Nullable String fault, @Nullable Instant inSyncUntil) {
    static final Topology INITIAL = new Topology(Replication.INITIAL, null, null);

    public Topology next(Replication next, @Nullable String cause, Instant now) {
        if (next.stage() == Replication.Stage.IN_SYNC || next.standby() == null) {
            return new Topology(next, null, null);
        }
        Instant until = state.stage() == Replication.Stage.IN_SYNC ? now : inSyncUntil;
        return new Topology(next, cause == null ? fault : cause, next.epoch() == state.epoch() ? until : null);
    }
}
