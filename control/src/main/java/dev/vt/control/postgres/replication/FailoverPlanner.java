package dev.vt.control.postgres.replication;

import dev.vt.control.postgres.replication.MemberReport.Fact;
import dev.vt.control.postgres.replication.Replication.Stage;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides the next state of a primary and its standby. Pure. */
public final class FailoverPlanner {
    /** The lease, plus the resolution of both clocks and the time to stop a server. */
    static final Duration FENCED_AFTER = Replication.LEASE.plusSeconds(3);

    /** Short enough to release the primary before its lease ends. */
    private static final Duration STANDBY_LOST_AFTER = Duration.ofSeconds(5);

    /** The pings of a busy primary are slow, which is no reason to give up a standby that still reaches it. */
    private static final Duration CONNECTED_STANDBY_LOST_AFTER = Duration.ofSeconds(9);

    private static final Duration PRIMARY_LOST_AFTER = Duration.ofSeconds(6);
    /** A restart in place is preferred, because a failover leaves no standby until the old primary is rewound. */
    private static final Duration RESTART_WITHIN = Duration.ofSeconds(20);

    private static final Duration ABORT_AFTER = Duration.ofSeconds(20);
    /** A new primary that answers may still be replaying WAL. */
    private static final Duration PROMOTE_WITHIN = Duration.ofMinutes(10);

    private static final long MAX_LAG_TO_SYNC = 16 << 20;

    /**
     * What the leader knows of a member.
     *
     * @param report null unless it has answered recently
     * @param outdated whether it must restart for a new image or size
     * @param restarting whether its node has reported that its instance is not ready
     * @param gated whether it admits no clients in the stage {@code promoting}. Members of earlier releases do
     */
    public record Member(@Nullable MemberReport report, boolean outdated, boolean restarting, boolean gated) {
        /** A report about an earlier assignment proves nothing about this one. */
        Optional<MemberReport> at(Replication state) {
            return Optional.ofNullable(report)
                    .filter(found -> found.assignment().equals(state));
        }
    }

    /** @param fault the cause, if the change was not planned */
    public record Step(Replication next, @Nullable String fault) {}

    private final Replication state;
    private final Member primary;
    private final Member standby;

    private FailoverPlanner(Replication state, Member primary, Member standby) {
        this.state = state;
        this.primary = primary;
        this.standby = standby;
    }

    /** @param keepStandby false to remove this standby */
    public static Optional<Step> plan(Replication state, Member primary, Member standby, boolean keepStandby) {
        return new FailoverPlanner(state, primary, standby).plan(keepStandby);
    }

    private Optional<Step> plan(boolean keepStandby) {
        Optional<Replication> newer = Stream.of(primary.report(), standby.report())
                .filter(Objects::nonNull)
                .map(MemberReport::assignment)
                .filter(stored -> stored.revision() > state.revision())
                .max(Comparator.comparingInt(Replication::revision));
        if (newer.isPresent()) {
            // The log was restored from a backup. Only both members together know the last state.
            return newer.filter(stored -> primary.report() != null
                            && standby.report() != null
                            && state.members().containsAll(stored.members()))
                    .flatMap(FailoverPlanner::planned);
        }
        if (!keepStandby && state.standby() != null && is(primary, Fact.SERVING)) {
            return planned(state.withStandby(null));
        }
        return switch (state.stage()) {
            case SINGLE -> Optional.empty();
            case CATCHING_UP -> catchingUp();
            case SYNCING ->
                release().or(() -> when(is(primary, Fact.SYNCED) && is(standby, Fact.FOLLOWING), Stage.IN_SYNC));
            case IN_SYNC ->
                release()
                        .or(this::failOver)
                        .or(() -> when(primary.outdated() && is(standby, Fact.FOLLOWING), Stage.SWITCHING));
            case SWITCHING ->
                is(primary, Fact.STOPPED) && is(standby, Fact.FOLLOWING)
                        ? planned(state.promoted())
                        : abort().or(this::failOver);
            case FAILING_OVER -> isFenced() ? planned(state.promoted()) : abort();
            case PROMOTING -> when(is(primary, Fact.SERVING), Stage.CATCHING_UP).or(this::revert);
        };
    }

    /** Returns to the previous primary, which has every acknowledged commit because the new one has admitted no client. */
    private Optional<Step> revert() {
        Duration patience = primary.report() == null ? ABORT_AFTER : PROMOTE_WITHIN;
        return primary.gated() && hasStopped(standby, patience)
                ? Optional.of(new Step(state.promoted(), "the new primary did not start"))
                : Optional.empty();
    }

    private boolean hasStopped(Member member, Duration since) {
        return holds(
                member,
                report -> report.is(Fact.STOPPED) && report.unchangedFor().compareTo(since) >= 0);
    }

    private Optional<Step> catchingUp() {
        if (is(primary, Fact.SLOT_LOST) && is(standby, Fact.CONTACTED)) {
            return Optional.of(new Step(state.withStandby(state.standby()), "the standby fell too far behind"));
        }
        boolean close = holds(
                primary,
                report -> report.is(Fact.CONTACTED)
                        && report.peerSilentFor().compareTo(STANDBY_LOST_AFTER) < 0
                        && report.lagBytes() != null
                        && report.lagBytes() < MAX_LAG_TO_SYNC);
        return when(close && is(standby, Fact.FOLLOWING) && !standby.outdated(), Stage.SYNCING);
    }

    /** Lets the primary commit alone. The standby cannot take over afterwards, so this needs a primary that answers. */
    private Optional<Step> release() {
        if (holds(primary, this::hasLostStandby)) {
            return Optional.of(new Step(state.in(Stage.CATCHING_UP), "the primary lost contact with the standby"));
        }
        return when(standby.outdated() && is(primary, Fact.SERVING), Stage.CATCHING_UP);
    }

    private boolean hasLostStandby(MemberReport report) {
        boolean connected = standby.report() instanceof MemberReport other
                && other.is(Fact.FOLLOWING)
                && other.peerSilentFor().compareTo(STANDBY_LOST_AFTER) < 0;
        return report.peerSilentFor().compareTo(connected ? CONNECTED_STANDBY_LOST_AFTER : STANDBY_LOST_AFTER) >= 0
                || (report.is(Fact.SERVING) && report.lagBytes() == null);
    }

    /** A primary that the standby still reaches is left alone, so a restart of its agent causes no failover. */
    private Optional<Step> failOver() {
        // During a switchover, the primary refuses pings while it writes its last checkpoint.
        boolean expected = state.stage() == Stage.SWITCHING || primary.restarting() || primary.report() != null;
        Duration patience = expected ? RESTART_WITHIN : PRIMARY_LOST_AFTER;
        boolean lost = !is(primary, Fact.SERVING)
                && holds(
                        standby,
                        report -> report.is(Fact.FOLLOWING)
                                && report.peerSilentFor().compareTo(patience) >= 0);
        return lost
                ? Optional.of(new Step(state.in(Stage.FAILING_OVER), "the primary stopped answering"))
                : Optional.empty();
    }

    private boolean isFenced() {
        return holds(
                standby,
                report -> !report.is(Fact.FOLLOWING)
                        && !report.is(Fact.STOPPED)
                        && (is(primary, Fact.STOPPED) || report.unchangedFor().compareTo(FENCED_AFTER) >= 0));
    }

    /** Returns to the stopped primary if the standby does not take over. */
    private Optional<Step> abort() {
        return hasStopped(primary, ABORT_AFTER)
                ? Optional.of(new Step(state.in(Stage.CATCHING_UP), "the standby did not take over"))
                : Optional.empty();
    }

    private boolean is(Member member, Fact fact) {
        return holds(member, report -> report.is(fact));
    }

    private boolean holds(Member member, Predicate<MemberReport> condition) {
        return member.at(state).filter(condition).isPresent();
    }

    private Optional<Step> when(boolean condition, Stage next) {
        return condition ? planned(state.in(next)) : Optional.empty();
    }

    private static Optional<Step> planned(Replication next) {
        return Optional.of(new Step(next, null));
    }
}
