package dev.vt.control.alerts.alert;

import dev.vt.eventlog.Owner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Compares the current problems with the open alerts. Pure. */
final class AlertPlanner {
    /** Restarts and leader elections cause shorter problems, which need no attention. */
    static final Duration OPEN_AFTER = Duration.ofSeconds(20);

    /** Keeps a problem that comes and goes in one alert. */
    static final Duration RESOLVE_AFTER = Duration.ofSeconds(30);

    /** An audience has at most one open alert per cause. */
    record Group(Owner audience, String cause) {
        static Group of(Alert alert) {
            return new Group(alert.owner(), alert.cause());
        }
    }

    /** A difference between the problems and the alerts. */
    sealed interface Action {
        record Open(Group group, AlertContent content) implements Action {}

        record Worsen(Alert alert, AlertContent content) implements Action {}

        /** Some of its problems have ended, or it is less severe. */
        record Improve(Alert alert, AlertContent content) implements Action {}

        record Resolve(Alert alert) implements Action {}
    }

    record Timer(Group group, Class<? extends Action> action) {
        static Timer of(Action action) {
            Group group = switch (action) {
                case Action.Open open -> open.group();
                case Action.Worsen worsen -> Group.of(worsen.alert());
                case Action.Improve improve -> Group.of(improve.alert());
                case Action.Resolve resolve -> Group.of(resolve.alert());
            };
            return new Timer(group, action.getClass());
        }
    }

    /** @param timers when each current difference was first seen; an input of the next plan */
    record Plan(List<Action> due, Map<Timer, Instant> timers) {}

    private AlertPlanner() {}

    /** Returns the differences that have lasted long enough. */
    static Plan plan(List<Alert> open, ProblemScan scan, Map<Timer, Instant> timers, Instant now) {
        List<Action> due = new ArrayList<>();
        Map<Timer, Instant> running = new HashMap<>();
        differences(open, scan).forEach((group, action) -> {
            Timer timer = new Timer(group, action.getClass());
            Instant since = timers.getOrDefault(timer, now);
            running.put(timer, since);
            if (!now.isBefore(since.plus(delay(action)))) {
                due.add(action);
            }
        });
        return new Plan(due, running);
    }

    private static Duration delay(Action action) {
        return switch (action) {
            case Action.Open _, Action.Worsen _ -> OPEN_AFTER;
            case Action.Improve _, Action.Resolve _ -> RESOLVE_AFTER;
        };
    }

    private static Map<Group, Action> differences(List<Alert> open, ProblemScan scan) {
        Map<Group, List<AlertProblem>> found = groups(open, scan.findings());
        Map<Group, Action> actions = new LinkedHashMap<>();
        for (Alert alert : open) {
            Group group = Group.of(alert);
            List<AlertProblem> problems = new ArrayList<>(found.getOrDefault(group, List.of()));
            found.remove(group);
            // A source that cannot be read is no evidence that its problems have ended.
            alert.content().problems().stream()
                    .filter(problem -> scan.unreadable().contains(problem.source()))
                    .forEach(problems::add);
            change(alert, problems).ifPresent(action -> actions.put(group, action));
        }
        found.forEach((group, problems) ->
                actions.put(group, new Action.Open(group, AlertContent.of(group.cause(), problems))));
        return actions;
    }

    private static Optional<Action> change(Alert alert, List<AlertProblem> problems) {
        if (problems.isEmpty()) {
            return Optional.of(new Action.Resolve(alert));
        }
        AlertContent content = AlertContent.of(alert.cause(), problems);
        // A node that returns with a warning has a further problem, but the news is that it returned.
        boolean lessSevere = content.severity().compareTo(alert.content().severity()) > 0;
        if (!lessSevere && content.exceeds(alert.content())) {
            return Optional.of(new Action.Worsen(alert, content));
        }
        return alert.content().exceeds(content) ? Optional.of(new Action.Improve(alert, content)) : Optional.empty();
    }

    /**
     * Puts all problems of a resource into one group: that of the open alert that lists the resource, or else that of the
     * resource that caused one of them, or else its own.
     */
    private static Map<Group, List<AlertProblem>> groups(List<Alert> open, List<ProblemScan.Finding> findings) {
        Map<Group, String> causes = new HashMap<>();
        for (Alert alert : open) {
            alert.content()
                    .problems()
                    .forEach(
                            problem -> causes.putIfAbsent(new Group(alert.owner(), problem.resource()), alert.cause()));
        }
        for (ProblemScan.Finding finding : findings) {
            if (finding.cause() != null) {
                causes.putIfAbsent(ownGroup(finding), finding.cause());
            }
        }
        Map<Group, List<AlertProblem>> groups = new LinkedHashMap<>();
        for (ProblemScan.Finding finding : findings) {
            Group own = ownGroup(finding);
            groups.computeIfAbsent(
                            new Group(own.audience(), causes.getOrDefault(own, own.cause())), _ -> new ArrayList<>())
                    .add(finding.problem());
        }
        return groups;
    }

    private static Group ownGroup(ProblemScan.Finding finding) {
        return new Group(finding.audience(), finding.problem().resource());
    }
}
