package dev.vt.control.alerts.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.alerts.alert.AlertPlanner.Action;
import dev.vt.control.alerts.alert.AlertPlanner.Group;
import dev.vt.control.alerts.alert.AlertPlanner.Timer;
import dev.vt.control.framework.resource.SystemMutations.Outcome;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.Owner;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class TimersTest {
    private static final Instant START = Instant.parse("2030-01-02T03:04:05.678Z");
    private static final Map<Timer, Instant> PENDING = Map.of(
            new Timer(new Group(Owner.NONE, "node:n1"), Action.Open.class), START,
            new Timer(new Group(Owner.org("org_1"), "node:n1"), Action.Worsen.class), START);

    @RegisterExtension
    static final TestServer server = TestServer.still();

    @AfterEach
    void endAllTimers() {
        scan(newLeader(0), 60, Map.of());
    }

    @Test
    void aTimerIsStoredOnceFromItsSecondScanUntilItsProblemEnds() {
        Timers leader = newLeader(0);
        assertThat(scan(leader, 0, PENDING)).isInstanceOf(Outcome.Unchanged.class);
        assertThat(scan(leader, 5, PENDING)).isInstanceOf(Outcome.Applied.class);

        Timers next = newLeader(10);
        assertThat(next.all()).isEqualTo(PENDING);
        assertThat(scan(next, 10, PENDING)).isInstanceOf(Outcome.Unchanged.class);
        scan(next, 15, Map.of());
        assertThat(newLeader(20).all()).isEmpty();
    }

    @Test
    void aNewLeaderHasThirtySecondsToFindTheProblem() {
        scan(newLeader(0), 5, PENDING);
        Timers next = newLeader(10);
        scan(next, 35, Map.of());
        assertThat(next.all()).isEqualTo(PENDING);
        scan(next, 40, Map.of());
        assertThat(newLeader(45).all()).isEmpty();
    }

    @Test
    void aNewLeaderRestartsTheDelayOfAResolution() {
        scan(newLeader(0), 25, Map.of(new Timer(new Group(Owner.NONE, "node:n1"), Action.Resolve.class), START));
        assertThat(newLeader(30).all()).isEmpty();
    }

    @Test
    void aClockThatWasAheadDoesNotExtendTheDelay() {
        scan(newLeader(0), 5, PENDING);
        assertThat(newLeader(-600).all().values()).containsOnly(START.minusSeconds(600));
    }

    private static Timers newLeader(int second) {
        Timers timers = new Timers(server.control().store());
        timers.takeOver(START.plusSeconds(second));
        return timers;
    }

    private static Outcome scan(Timers timers, int second, Map<Timer, Instant> planned) {
        Instant now = START.plusSeconds(second);
        timers.update(planned, now);
        return server.control().system().asSystem("alerts", draft -> timers.store(draft, now));
    }
}
