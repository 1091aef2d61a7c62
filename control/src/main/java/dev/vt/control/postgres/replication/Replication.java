package dev.vt.control.postgres.replication;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which member of a database is its primary, and whether the standby may take over. A member is a process with its own volume.
 *
 * @param revision increases with each change
 * @param epoch increases whenever the standby must rewind or copy its data
 * @param standby null exactly in the stage {@code single}
 */
public record Replication(
        int revision,
        int epoch,
        Stage stage,
        String primary,
        @Nullable String standby) {
    /** A third name is needed while a lost member may still run on its node. */
    public static final List<String> MEMBERS = List.of("postgres", "postgres-2", "postgres-3");

    public static final Replication INITIAL = new Replication(0, 0, Stage.SINGLE, MEMBERS.getFirst(), null);

    /** How long a primary in the role {@code sync} runs after it sent a ping that the standby answered. */
    public static final Duration LEASE = Duration.ofSeconds(12);

    /** What a member does. */
    public enum Role {
        /** Accepts writes unconditionally. */
        SOLO,
        /** Accepts writes while it has a lease. Commits wait for the standby. */
        SYNC,
        /** Receives WAL and renews the lease. It first rewinds or replaces data of an earlier epoch. */
        FOLLOW,
        /** Replays the WAL that it has, and renews no lease. */
        CANDIDATE,
        STOP
    }

    /** The roles of both members. */
    public enum Stage {
        SINGLE(Role.SOLO, Role.STOP),
        CATCHING_UP(Role.SOLO, Role.FOLLOW),
        SYNCING(Role.SYNC, Role.FOLLOW),
        IN_SYNC(Role.SYNC, Role.FOLLOW),
        SWITCHING(Role.STOP, Role.FOLLOW),
        FAILING_OVER(Role.STOP, Role.CANDIDATE),
        /** The new primary admits no clients yet, and the previous one keeps its data. */
        PROMOTING(Role.SOLO, Role.STOP);

        private final Role primary;
        private final Role standby;

        Stage(Role primary, Role standby) {
            this.primary = primary;
            this.standby = standby;
        }

        public boolean changesPrimary() {
            return this == SWITCHING || this == FAILING_OVER || this == PROMOTING;
        }
    }

    public List<String> members() {
        return standby == null ? List.of(primary) : List.of(primary, standby);
    }

    /** Returns the port on which {@code member.sh} runs the standby. */
    public int standbyPort() {
        return 20000 + epoch % 10000;
    }

    public Role roleOf(String member) {
        return member.equals(primary) ? stage.primary : stage.standby;
    }

    public Replication in(Stage next) {
        return new Replication(revision + 1, epoch, next, primary, standby);
    }

    /** @param member null to continue without a standby */
    public Replication withStandby(@Nullable String member) {
        return new Replication(
                revision + 1, epoch + 1, member == null ? Stage.SINGLE : Stage.CATCHING_UP, primary, member);
    }

    public Replication promoted() {
        return new Replication(revision + 1, epoch + 1, Stage.PROMOTING, requireNonNull(standby), primary);
    }
}
