package dev.vt.control.postgres.database;

import dev.vt.api.node.NodeNetwork;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.network.overlay.ProcessNames;
import dev.vt.control.postgres.replication.Replication;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The members of a database, and how their state came about.
 *
 * @param fault why the standby is not in sync, unless that was planned
 * @param inSyncUntil the standby has the commits up to about this time; null while it is in sync, or if its copy never was
 * @param standbyReadable whether the standby is in sync and answers queries
 */
public record Topology(
        Replication state,
        @Nullable String fault,
        @Nullable Instant inSyncUntil,
        @OmitEmpty boolean standbyReadable) {
    /** The name in DNS of the member that serves reads. */
    public static final String READ_NAME = "read";

    static final Topology INITIAL = new Topology(Replication.INITIAL, null, null, false);

    public Topology next(Replication next, @Nullable String cause, Instant now) {
        if (next.stage() == Replication.Stage.IN_SYNC || next.standby() == null) {
            return new Topology(next, null, null, false);
        }
        Instant until = state.stage() == Replication.Stage.IN_SYNC ? now : inSyncUntil;
        boolean keepsData = next.stage() == Replication.Stage.PROMOTING
                || (next.epoch() == state.epoch() && state.stage() != Replication.Stage.PROMOTING);
        return new Topology(next, cause == null ? fault : cause, keepsData ? until : null, false);
    }

    public Topology withReadableStandby() {
        return new Topology(state, fault, inSyncUntil, true);
    }

    /** Returns the names of a member in DNS. */
    ProcessNames.Published publish(String member) {
        if (member.equals(state.primary())) {
            return new ProcessNames.Published(Database.PRIMARY_NAME, standbyReadable ? null : reads(Database.PORT));
        }
        return member.equals(state.standby())
                ? new ProcessNames.Published("standby", standbyReadable ? reads(state.standbyPort()) : null)
                : new ProcessNames.Published("retired", null);
    }

    private static NodeNetwork.Alias reads(int port) {
        return new NodeNetwork.Alias(READ_NAME, Database.PORT, port);
    }
}
