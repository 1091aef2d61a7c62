package dev.vt.control.postgres.replication;

import dev.vt.control.postgres.replication.MemberReport.Fact;
import dev.vt.control.postgres.replication.Replication.Role;
import dev.vt.control.postgres.replication.Replication.Stage;
import java.time.Duration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The real planner and a model of two members, under crashes, partitions, leader changes, and late or lost messages. One step is a second. */
final class SimulatedPair {
    /** A broken rule of the protocol. */
    enum Bug {
        NONE,
        NO_LEASE,
        PROMOTES_WITHOUT_WAITING,
        TRUSTS_OLD_REPORTS,
        ACCEPTS_OLD_ASSIGNMENTS,
        SYNCED_TOO_EARLY,
        ADMITS_WHILE_PROMOTING
    }

    private enum Server {
        NONE,
        MAIN_PORT,
        STANDBY_PORT
    }

    private record Message(int due, Runnable delivery) {}

    private static final int FAULTY_SECONDS = 900;
    private static final int QUIET_SECONDS = 300;

    final Set<Stage> visited = EnumSet.noneOf(Stage.class);
    private final Random random;
    private final Bug bug;
    private final List<Member> members = List.of(new Member("a"), new Member("b"));
    private final PriorityQueue<Message> messages = new PriorityQueue<>(Comparator.comparingInt(Message::due));
    private final BitSet acknowledged = new BitSet();
    private Replication state = new Replication(1, 1, Stage.CATCHING_UP, "a", "b");
    private int now;
    private int apartUntil;
    private int laggingUntil;
    private int leaderlessUntil;

    SimulatedPair(long seed, Bug bug) {
        this.random = new Random(seed);
        this.bug = bug;
    }

    /** Returns the first violation. */
    Optional<String> run() {
        members.forEach(member -> member.accept(state));
        for (now = 0; now < FAULTY_SECONDS + QUIET_SECONDS; now++) {
            if (now < FAULTY_SECONDS && random.nextInt(25) == 0) {
                inject();
            }
            members.forEach(this::poll);
            while (!messages.isEmpty() && messages.element().due() <= now) {
                messages.remove().delivery().run();
            }
            members.forEach(Member::step);
            List<Member> writable = members.stream().filter(Member::admits).toList();
            if (writable.size() > 1) {
                return Optional.of("two primaries at " + now);
            }
            if (writable.stream().anyMatch(member -> !member.has(acknowledged))) {
                return Optional.of("a lost commit at " + now);
            }
            writable.forEach(Member::commit);
            decide();
        }
        return state.stage() == Stage.IN_SYNC && acknowledged.get(now - 1)
                ? Optional.empty()
                : Optional.of("no recovery from " + state);
    }

    private void inject() {
        Member member = members.get(random.nextInt(2));
        int until = now + 1 + random.nextInt(60);
        switch (random.nextInt(8)) {
            case 0, 1 -> member.downUntil = until;
            case 2 -> member.silentUntil = until;
            case 3 -> {
                member.silentUntil = until;
                apartUntil = until;
            }
            case 4 -> apartUntil = until;
            case 5 -> laggingUntil = until;
            case 6 -> {
                leaderlessUntil = now + random.nextInt(15);
                members.forEach(each -> each.reported = null);
            }
            default -> state = state.stage() == Stage.IN_SYNC ? state.in(Stage.SWITCHING) : state;
        }
    }

    private void poll(Member member) {
        Replication sent = state;
        if (now >= leaderlessUntil) {
            send(member, () -> {
                member.accept(sent);
                MemberReport report = member.report();
                send(member, () -> {
                    member.reported = report;
                    member.reportedAt = now;
                });
            });
        }
    }

    private void send(Member member, Runnable delivery) {
        int delay = random.nextInt(now < FAULTY_SECONDS && random.nextInt(20) == 0 ? 90 : 2);
        messages.add(new Message(now + delay, () -> {
            if (now >= member.downUntil && now >= member.silentUntil) {
                delivery.run();
            }
        }));
    }

    private void decide() {
        Member primary = members.get(state.primary().equals("a") ? 0 : 1);
        if (now >= leaderlessUntil) {
            FailoverPlanner.plan(state, primary.known(), primary.peer().known(), true)
                    .ifPresent(step -> state = step.next());
        }
        visited.add(state.stage());
    }

    /** Follows {@code member.sh}. */
    private final class Member {
        private final String name;
        private final BitSet commits = new BitSet();
        private Replication assignment = Replication.INITIAL;
        private Server server = Server.NONE;
        private int seededEpoch;
        private boolean recovering;
        private boolean synced;
        private boolean gated;
        private int contact = -1;
        private int since;
        private int downUntil;
        private int silentUntil;
        private @Nullable MemberReport reported;
        private int reportedAt;

        Member(String name) {
            this.name = name;
        }

        Member peer() {
            return members.get(1 - members.indexOf(this));
        }

        Role role() {
            return assignment.roleOf(name);
        }

        boolean serves() {
            return server == Server.MAIN_PORT && !recovering;
        }

        boolean admits() {
            return serves() && (!gated || bug == Bug.ADMITS_WHILE_PROMOTING);
        }

        boolean has(BitSet wanted) {
            BitSet missing = (BitSet) wanted.clone();
            missing.andNot(commits);
            return missing.isEmpty();
        }

        boolean reachesStandby() {
            return now >= apartUntil
                    && peer().server == Server.STANDBY_PORT
                    && peer().seededEpoch == assignment.epoch();
        }

        void accept(Replication next) {
            if (next.revision() > assignment.revision()
                    || (bug == Bug.ACCEPTS_OLD_ASSIGNMENTS && !next.equals(assignment))) {
                contact = next.epoch() == assignment.epoch() ? contact : -1;
                assignment = next;
                synced = false;
                gated = next.stage() == Stage.PROMOTING || (gated && role() != Role.SOLO && role() != Role.SYNC);
                since = now;
            }
        }

        void step() {
            if (now < downUntil) {
                server = Server.NONE;
                contact = -1;
                since = now;
                return;
            }
            if (role() == Role.FOLLOW ? now >= apartUntil && peer().serves() : reachesStandby()) {
                contact = now;
            }
            boolean leased = bug == Bug.NO_LEASE || (contact >= 0 && now - contact < Replication.LEASE.toSeconds());
            Server wanted = switch (role()) {
                case SOLO, CANDIDATE -> Server.MAIN_PORT;
                case SYNC -> leased ? Server.MAIN_PORT : Server.NONE;
                case FOLLOW -> seededEpoch == assignment.epoch() ? Server.STANDBY_PORT : Server.NONE;
                case STOP -> Server.NONE;
            };
            // Only the end of the lease stops a server immediately.
            if (server != wanted && ((server == Server.MAIN_PORT && !leased) || random.nextBoolean())) {
                server = server == Server.NONE ? wanted : Server.NONE;
                since = now;
            }
            recovering &= role() != Role.SOLO || server != Server.MAIN_PORT;
            if (role() == Role.FOLLOW && seededEpoch != assignment.epoch() && server == Server.NONE && contact >= 0) {
                seed();
            }
        }

        private void seed() {
            commits.clear();
            if (contact == now && peer().assignment.epoch() == assignment.epoch() && random.nextInt(5) == 0) {
                commits.or(peer().commits);
                seededEpoch = assignment.epoch();
                recovering = true;
            }
        }

        void commit() {
            commits.set(now);
            boolean replicated = reachesStandby() && now >= laggingUntil;
            if (replicated) {
                peer().commits.or(commits);
            }
            acknowledged.set(now, replicated || role() == Role.SOLO);
            synced |= assignment.stage() == Stage.SYNCING && (replicated || bug == Bug.SYNCED_TOO_EARLY);
        }

        MemberReport report() {
            Set<Fact> facts = EnumSet.allOf(Fact.class);
            facts.removeIf(fact -> !is(fact));
            return new MemberReport(
                    assignment,
                    facts,
                    Duration.ofSeconds(now - since),
                    Duration.ofSeconds(now - (contact < 0 ? since : contact)),
                    serves() && reachesStandby() ? Long.valueOf(0) : null);
        }

        private boolean is(Fact fact) {
            return switch (fact) {
                case STOPPED -> server == Server.NONE;
                case FOLLOWING -> server == Server.STANDBY_PORT;
                case SERVING -> serves();
                case CONTACTED -> contact >= 0;
                case SYNCED -> synced;
                case READABLE, SLOT_LOST, OLD_SLOT -> false;
            };
        }

        FailoverPlanner.Member known() {
            MemberReport last = reported;
            if (last == null || now - reportedAt > 6) {
                return new FailoverPlanner.Member(null, false, false, true);
            }
            Duration unchanged =
                    bug == Bug.PROMOTES_WITHOUT_WAITING ? FailoverPlanner.FENCED_AFTER : last.unchangedFor();
            return new FailoverPlanner.Member(
                    new MemberReport(
                            bug == Bug.TRUSTS_OLD_REPORTS ? state : last.assignment(),
                            last.facts(),
                            unchanged,
                            last.peerSilentFor(),
                            last.lagBytes()),
                    false,
                    false,
                    true);
        }
    }
}
