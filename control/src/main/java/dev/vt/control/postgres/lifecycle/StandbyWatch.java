package dev.vt.control.postgres.lifecycle;

import static java.util.Objects.requireNonNullElse;

import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.postgres.database.Database;
import dev.vt.control.postgres.database.DatabaseEvent;
import dev.vt.control.postgres.database.Databases;
import dev.vt.control.postgres.database.Observation;
import dev.vt.control.postgres.database.Topology;
import dev.vt.control.postgres.guest.Report;
import dev.vt.control.postgres.replication.FailoverPlanner;
import dev.vt.control.postgres.replication.MemberReport;
import dev.vt.control.postgres.replication.Replication;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends each member of a database its role, and appends what {@link FailoverPlanner} concludes from their reports. The reconciler's thread calls
 * {@link #offer}. Each member has its own lane, so one that is unreachable delays nothing.
 */
final class StandbyWatch {
    private static final Logger log = LoggerFactory.getLogger(StandbyWatch.class);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration REPORT_VALID_FOR = Duration.ofSeconds(6);
    /** A new primary is busy. One late answer must not revert its promotion, because that costs a copy of all data. */
    private static final Duration PROMOTION_REPORT_VALID_FOR = Duration.ofSeconds(20);

    /** Long enough for a reboot, after which the standby needs no new copy. */
    private static final Duration REPLACE_AFTER = Duration.ofMinutes(10);

    private static final Duration SLOW_PROMOTION = Duration.ofMinutes(1);
    private static final int READABLE_LEVEL = 6;

    private record Answer(MemberReport report, Report output, Instant at) {}

    private final Services services;
    private final String id;
    private final BooleanSupplier abandoned;
    private final Map<String, Lane> lanes = new HashMap<>();
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Map<String, String> problems = new ConcurrentHashMap<>();
    private @Nullable Instant standbyOfflineSince;

    StandbyWatch(Services services, String id, BooleanSupplier abandoned) {
        this.services = services;
        this.id = id;
        this.abandoned = abandoned;
    }

    void offer(Replication state) {
        answers.keySet().retainAll(state.members());
        if (state.revision() == 0 || isSettledAlone(state)) {
            return;
        }
        for (String member : state.members()) {
            lanes.computeIfAbsent(
                            member,
                            _ -> new Lane(
                                    "database/" + id + "/" + member,
                                    services.context().clock()))
                    .offer(state.revision(), () -> poll(member));
        }
    }

    private boolean isSettledAlone(Replication state) {
        Answer last = answers.get(state.primary());
        return state.standby() == null
                && last != null
                && last.report().assignment().equals(state)
                && last.report().is(MemberReport.Fact.SERVING)
                && !last.report().is(MemberReport.Fact.OLD_SLOT);
    }

    Observation.Standby observe(Replication state) {
        return new Observation.Standby(
                recent(state.primary())
                        .map(answer -> answer.report().lagBytes())
                        .orElse(null),
                state.standby() == null ? null : problems.get(state.standby()));
    }

    private Duration poll(String member) {
        Database database = services.databases().get(id);
        Replication state = database.replication();
        if (!state.members().contains(member)) {
            return POLL;
        }
        try {
            Report report = services.connect(database, member, abandoned)
                    .assign(
                            state,
                            services.databases().key(id),
                            recent(state.primary()).map(Answer::output).orElse(null));
            MemberReport doing = report.member();
            answers.put(member, new Answer(doing, report, services.now()));
            boolean cutOff = state.roleOf(member) == Replication.Role.FOLLOW
                    && doing.peerSilentFor().compareTo(Replication.LEASE) > 0;
            problems.compute(
                    member,
                    (_, _) -> cutOff
                            ? "it cannot reach the primary"
                            : report.error()
                                    .or(() -> stuckPromotion(database, doing))
                                    .orElse(null));
        } catch (IOException e) {
            // An instance that is not ready is reported for its app, if that lasts.
            boolean ready = services.readyInstance(database, member).isPresent();
            problems.compute(member, (_, _) -> ready ? Services.describe(e) : null);
        }
        decide();
        if (!state.stage().changesPrimary()) {
            return POLL;
        }
        // Clients are waiting, so the next role is not left to the reconciler's next pass.
        boolean changed = !services.databases().get(id).replication().equals(state);
        return changed && !abandoned.getAsBoolean() ? poll(member) : Duration.ZERO;
    }

    private static Optional<String> stuckPromotion(Database database, MemberReport report) {
        return report.assignment().stage() == Replication.Stage.PROMOTING
                        && report.unchangedFor().compareTo(SLOW_PROMOTION) >= 0
                ? Optional.of("the new primary has not started; if its node is lost, run: vt postgres switchover "
                        + database.name() + " --force")
                : Optional.empty();
    }

    private Optional<Answer> recent(String member) {
        return answerWithin(member, REPORT_VALID_FOR);
    }

    private Optional<Answer> answerWithin(String member, Duration age) {
        return Optional.ofNullable(answers.get(member))
                .filter(answer -> services.now().isBefore(answer.at().plus(age)));
    }

    private synchronized void decide() {
        Database database = services.databases().get(id);
        Replication state = database.replication();
        String standby = state.standby();
        if (standby == null || abandoned.getAsBoolean()) {
            standbyOfflineSince = null;
            return;
        }
        Members members = new Members(services, database);
        boolean keep = database.spec().standby() && !isLost(members, standby);
        FailoverPlanner.plan(
                        state, member(database, members, state.primary()), member(database, members, standby), keep)
                .ifPresentOrElse(step -> append(state, step), () -> directReads(database, standby));
    }

    /** The next change of the topology directs reads to the primary again. */
    private void directReads(Database database, String standby) {
        Topology topology = database.topology();
        if (topology.state().stage() == Replication.Stage.IN_SYNC
                && !topology.standbyReadable()
                && recent(standby)
                        .filter(answer -> answer.report().is(MemberReport.Fact.READABLE))
                        .isPresent()
                && new Clusters(services.context().state()).require().featureLevel() >= READABLE_LEVEL) {
            services.change(id, (draft, current) -> {
                if (current.phase() == Database.Phase.RUNNING
                        && current.topology().equals(topology)) {
                    Databases.edit(draft, current)
                            .update(new DatabaseEvent.TopologyChanged(topology.withReadableStandby()));
                }
            });
        }
    }

    private FailoverPlanner.Member member(Database database, Members members, String name) {
        boolean promoting = database.replication().stage() == Replication.Stage.PROMOTING;
        return new FailoverPlanner.Member(
                answerWithin(name, promoting ? PROMOTION_REPORT_VALID_FOR : REPORT_VALID_FOR)
                        .map(Answer::report)
                        .orElse(null),
                members.isOutdated(name),
                services.readyInstance(database, name).isEmpty(),
                promoting && members.isGated(name));
    }

    private boolean isLost(Members members, String standby) {
        boolean offline = members.node(standby)
                .filter(node -> node.health() == NodeState.Health.OFFLINE)
                .isPresent();
        standbyOfflineSince = offline ? requireNonNullElse(standbyOfflineSince, services.now()) : null;
        return members.isFenced(standby)
                || (standbyOfflineSince != null && services.now().isAfter(standbyOfflineSince.plus(REPLACE_AFTER)));
    }

    private void append(Replication from, FailoverPlanner.Step step) {
        boolean appended = services.change(id, (draft, current) -> {
            if (current.phase() == Database.Phase.RUNNING
                    && current.replication().equals(from)) {
                Databases.changeTopology(draft, current, step.next(), step.fault());
            }
        });
        if (appended) {
            log.info(
                    "database topology changed database={} stage={} primary={}",
                    id,
                    step.next().stage(),
                    step.next().primary());
        }
    }
}
