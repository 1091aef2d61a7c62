package dev.vt.control.alerts.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.alerts.alert.AlertPlanner.Action;
import dev.vt.control.alerts.alert.ProblemScan.Finding;
import dev.vt.control.framework.overview.ActiveProblem.Severity;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.Owner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AlertPlannerTest {
    private static final AggregateRow ROW =
            new AggregateRow("alrt_1", null, null, null, null, 1, Instant.EPOCH, Instant.EPOCH, null, 1);
    private static final Finding OFFLINE = finding("node:n1", "offline", Severity.ERROR, null);
    private static final Finding LOW_DISK = finding("node:n1", "low_disk", Severity.WARNING, null);
    private static final Finding VM_DOWN = finding("vm:db", "unavailable", Severity.ERROR, "node:n1");

    private final Map<String, Alert> open = new TreeMap<>();
    private Map<AlertPlanner.Timer, Instant> timers = Map.of();
    private Instant now = Instant.EPOCH;
    private Set<String> unreadable = Set.of();

    private static Finding finding(String resource, String code, Severity severity, @Nullable String cause) {
        return new Finding(Owner.NONE, new AlertProblem("checks", severity, code, resource, code, null, "fix"), cause);
    }

    /** Plans and applies every five seconds, and returns what happened. */
    private List<String> run(int seconds, Finding... findings) {
        List<String> happened = new ArrayList<>();
        for (int passed = 0; passed < seconds; passed += 5, now = now.plusSeconds(5)) {
            AlertPlanner.Plan plan = AlertPlanner.plan(
                    List.copyOf(open.values()), new ProblemScan(List.of(findings), unreadable), timers, now);
            timers = plan.timers();
            plan.due().forEach(action -> happened.add(apply(action)));
        }
        return happened;
    }

    private String apply(Action action) {
        return switch (action) {
            case Action.Open(var group, var content) -> "open " + store(group.cause(), content);
            case Action.Worsen(var alert, var content) -> "worsen " + store(alert.cause(), content);
            case Action.Improve(var alert, var content) ->
                "end " + alert.content().summaryOfEnded(content) + ", leaving " + store(alert.cause(), content);
            case Action.Resolve(var alert) -> {
                open.remove(alert.cause());
                yield "resolve " + alert.cause();
            }
        };
    }

    private String store(String cause, AlertContent content) {
        open.put(cause, new Alert(ROW, cause, content, null));
        return content.summary();
    }

    @Test
    void aShortProblemOpensNoAlert() {
        assertThat(run(20, OFFLINE)).isEmpty();
        assertThat(run(5)).isEmpty();
        assertThat(run(20, OFFLINE)).isEmpty();
        assertThat(run(5, OFFLINE)).containsExactly("open offline");
    }

    @Test
    void aProblemThatComesAndGoesStaysInOneAlert() {
        run(25, OFFLINE);
        for (int i = 0; i < 5; i++) {
            assertThat(run(30)).isEmpty();
            assertThat(run(5, OFFLINE)).isEmpty();
        }
        assertThat(run(35)).containsExactly("resolve node:n1");
    }

    @Test
    void theEffectsOfANodeFailureShareItsAlertUntilTheyEnd() {
        assertThat(run(60, VM_DOWN, OFFLINE)).containsExactly("open offline (and 1 more)");
        Finding stillDown = finding("vm:db", "unavailable", Severity.ERROR, null);
        assertThat(run(60, stillDown)).containsExactly("end offline, leaving unavailable");
        assertThat(run(60)).containsExactly("resolve node:n1");
    }

    @Test
    void theEndOfAnErrorIsReportedEvenIfAWarningRemainsOrStarts() {
        assertThat(run(60, LOW_DISK)).containsExactly("open low_disk");
        assertThat(run(60, OFFLINE)).containsExactly("worsen offline");
        assertThat(run(60, LOW_DISK)).containsExactly("end offline, leaving low_disk");
    }

    @Test
    void anUnreadableSourceResolvesNothing() {
        run(25, OFFLINE);
        unreadable = Set.of("checks");
        assertThat(run(600)).isEmpty();
    }

    @Test
    void anAlertListsABoundedNumberOfProblems() {
        Finding[] many = IntStream.range(0, 500)
                .mapToObj(i -> finding("vm:" + i, "unavailable", Severity.ERROR, "node:n1"))
                .toArray(Finding[]::new);
        assertThat(run(600, many)).containsExactly("open unavailable (and 499 more)");
        assertThat(open.values())
                .singleElement()
                .satisfies(alert -> assertThat(alert.content().problems()).hasSize(AlertContent.MAX_PROBLEMS));
    }
}
