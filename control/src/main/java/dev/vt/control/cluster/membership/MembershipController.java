package dev.vt.control.cluster.membership;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.config.section.RaftSection;
import dev.vt.control.cluster.membership.MembershipPlan.Step;
import dev.vt.control.cluster.membership.Servers.Server;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.raft.Membership;
import dev.vt.eventlog.raft.MembershipException;
import dev.vt.eventlog.raft.RaftMembership;
import dev.vt.kernel.Json;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reconciles the Raft group with the server records. It adds joined servers as observers, promotes observers that have
 * caught up until there are enough voters, demotes ineligible and failed voters, and removes servers that left. It makes
 * one change at a time, the most urgent first, and records the result. A failed change is retried with backoff
 * ({@link Backoff}).
 */
final class MembershipController implements Reconciler {

    private static final Duration UNREACHABLE_AFTER = Duration.ofSeconds(15);
    private static final int MAX_DETAIL_LENGTH = 500;
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(60);

    private final Supplier<RaftMembership> group;
    private final Servers servers;
    private final SystemMutations system;
    private final String self;
    private final Supplier<RaftSection> config;
    private final Clock clock;
    private final DoubleSupplier random;
    private final Predicate<String> diverged;
    private final Predicate<String> diskFull;
    /** The backoff of {@link #tried}. Both are used only by the reconciler's thread. */
    private Backoff backoff = Backoff.NONE;

    private String problem = "";
    private Optional<Step> tried = Optional.empty();
    private boolean tooFew;
    private final Map<String, Instant> upSince = new HashMap<>();

    MembershipController(
            Supplier<RaftMembership> group,
            Servers servers,
            SystemMutations system,
            String self,
            Supplier<RaftSection> config,
            Clock clock,
            DoubleSupplier random,
            Predicate<String> diverged,
            Predicate<String> diskFull) {
        this.diskFull = diskFull;
        this.diverged = diverged;
        this.config = config;
        this.clock = clock;
        this.random = random;
        this.group = group;
        this.servers = servers;
        this.system = system;
        this.self = self;
    }

    @Override
    public String name() {
        return "membership";
    }

    @Override
    public Duration period() {
        return backoff.until(clock.instant(), config.get().compareEvery());
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals("server.joined")
                || eventType.equals("server.eligibility_changed")
                || eventType.equals("server.left");
    }

    @Override
    public ReconcileReport reconcile() {
        RaftMembership membership = group.get();
        Membership seen = membership.current();
        List<Server> known = servers.live();
        MembershipPlan plan = plan(membership, seen, known);
        tooFew = plan.hasTooFew();
        int changed = record(membership, seen, known);
        Optional<Server> failed = FailedServers.next(
                facts(membership, known, self),
                membership.silence(),
                config.get().removeFailedAfter());
        Optional<Step> step = plan.next().or(() -> failed.map(Server::id).flatMap(plan::afterFailure));
        if (!step.equals(tried)) {
            backoff = Backoff.NONE;
            tried = step;
        }
        if (step.isEmpty() || !backoff.isDue(clock.instant())) {
            return ReconcileReport.of(known.size(), changed);
        }
        try {
            change(membership, seen, step.get());
        } catch (MembershipException e) {
            backoff = backoff.failed(clock.instant(), random.getAsDouble());
            problem = step.get() + ": " + e.getMessage();
            return new ReconcileReport(known.size(), changed, List.of(problem));
        }
        backoff = Backoff.NONE;
        return ReconcileReport.of(known.size(), changed + 1 + record(membership, membership.current(), servers.live()));
    }

    private MembershipPlan plan(RaftMembership membership, Membership seen, List<Server> known) {
        Instant now = clock.instant();
        Map<String, Duration> silence = membership.silence();
        upSince.keySet().removeIf(id -> !isReachable(id, silence));
        silence.keySet().stream().filter(id -> isReachable(id, silence)).forEach(id -> upSince.putIfAbsent(id, now));
        Map<String, Duration> up = new HashMap<>();
        upSince.forEach((id, since) -> up.put(id, Duration.between(since, now)));
        return new MembershipPlan(
                seen,
                known.stream().collect(Collectors.toMap(Server::id, server -> server, (a, b) -> a, TreeMap::new)),
                membership.lag(),
                silence,
                up,
                known.stream().map(Server::id).filter(diverged.or(diskFull)).collect(Collectors.toSet()),
                self,
                config.get());
    }

    private void change(RaftMembership membership, Membership seen, Step step) {
        switch (step) {
            case Step.Add(String id, String address) -> membership.addObserver(seen, id, address, CHANGE_TIMEOUT);
            case Step.Promote(String id) -> membership.promote(seen, id, CHANGE_TIMEOUT);
            case Step.Demote(String id) -> membership.demote(seen, id, CHANGE_TIMEOUT);
            case Step.Remove(String id) -> membership.remove(seen, id, CHANGE_TIMEOUT);
            case Step.HandOver(String to) ->
                membership.transferLeadership(to, config.get().transferWithin());
        }
    }

    /** Collects the state of the group for {@link ServerDecider}. Valid only on the leader. */
    static ServerDecider.Facts facts(RaftMembership membership, List<Server> live, String self) {
        Map<String, Duration> silence = membership.silence();
        return new ServerDecider.Facts(
                true,
                live,
                membership.current().voters().stream()
                        .map(Membership.Member::id)
                        .collect(Collectors.toSet()),
                Stream.concat(Stream.of(self), silence.keySet().stream().filter(id -> isReachable(id, silence)))
                        .collect(Collectors.toSet()),
                self,
                membership.lag());
    }

    static boolean isReachable(String id, Map<String, Duration> silence) {
        Duration since = silence.get(id);
        return since != null && since.compareTo(UNREACHABLE_AFTER) < 0;
    }

    private int record(RaftMembership membership, Membership seen, List<Server> known) {
        Map<String, Duration> silence = new HashMap<>(membership.silence());
        silence.put(self, Duration.ZERO);
        int changed = 0;
        for (Server server : known) {
            Optional<Membership.Member> member = seen.find(server.id());
            boolean voter = member.map(Membership.Member::voter).orElse(false);
            if (voter != server.voter()) {
                changed += write(server, voter ? "server.promoted" : "server.demoted", Json.object());
            } else if (member.isPresent()) {
                String state = isReachable(server.id(), silence) ? "online" : "unreachable";
                String condition = condition(server.id());
                if (!state.equals(server.state()) || !condition.equals(server.condition())) {
                    changed += write(server, "server.state_changed", state(state, condition));
                }
            }
        }
        return changed;
    }

    /** Conditions of the group as a whole are reported on the leader. */
    private String condition(String id) {
        if (diverged.test(id)) {
            return "state_diverged";
        }
        if (!id.equals(self)) {
            return "";
        }
        return backoff.isStuck() ? "membership_stuck" : tooFew ? "voters_below_desired" : "";
    }

    private ObjectNode state(String state, String condition) {
        ObjectNode payload = Json.object().put("state", state);
        return switch (condition) {
            case "" -> payload;
            case "membership_stuck" ->
                payload.put("reason_code", condition)
                        .put("detail", problem.substring(0, Math.min(MAX_DETAIL_LENGTH, problem.length())));
            case "voters_below_desired" ->
                payload.put("reason_code", condition)
                        .put("detail", "fewer servers may have a vote than raft.desired_voters: join one, or lower it");
            default ->
                payload.put("reason_code", condition)
                        .put(
                                "detail",
                                "its log or its views differ from the others'; it must join again with empty data");
        };
    }

    private int write(Server server, String type, ObjectNode payload) {
        SystemMutations.Outcome outcome =
                system.asSystem("membership", draft -> Servers.changed(draft, server, type, payload));
        return outcome instanceof SystemMutations.Outcome.Applied ? 1 : 0;
    }
}
