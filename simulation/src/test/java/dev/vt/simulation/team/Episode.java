package dev.vt.simulation.team;

import dev.vt.simulation.team.action.Action;
import dev.vt.simulation.team.action.Turn;
import dev.vt.simulation.team.api.Actor;
import dev.vt.simulation.team.api.Item;
import dev.vt.simulation.team.api.Reply;
import dev.vt.simulation.team.api.Team;
import dev.vt.simulation.team.api.Violation;
import dev.vt.simulation.team.lab.Installation;
import dev.vt.simulation.team.lab.Machine;
import dev.vt.simulation.team.rule.Approvals;
import dev.vt.simulation.team.rule.Backups;
import dev.vt.simulation.team.rule.Convergence;
import dev.vt.simulation.team.rule.ErrorLog;
import dev.vt.simulation.team.rule.Protection;
import dev.vt.simulation.team.rule.Restarts;
import dev.vt.simulation.team.rule.Teardown;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a sequence on a new installation, and deletes everything at the end. */
final class Episode {
    private static final Logger log = LoggerFactory.getLogger(Episode.class);

    /**
     * @param effective the steps that ran, without those whose requests were all refused
     * @param story one line for each accepted request and each other step
     * @param replies to the mutating requests
     */
    record Result(
            Optional<Violation> violation,
            List<Step> effective,
            List<String> story,
            List<Reply> replies,
            int reads,
            Duration time) {}

    private final Team team;
    private final Installation installation;
    private final Convergence convergence;
    private final Protection protection;
    private final Restarts restarts;
    private final Backups backups;
    private final List<Step> effective = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private final List<Reply> replies = new ArrayList<>();

    private int reads;

    private Episode(Team team) {
        this.team = team;
        this.installation = team.installation;
        this.convergence = new Convergence(team);
        this.protection = new Protection(team);
        this.restarts = new Restarts(team);
        this.backups = new Backups(team);
    }

    static Result run(List<Step> steps) {
        try (Installation installation = new Installation();
                Team team = new Team(installation);
                ErrorLog errors = new ErrorLog()) {
            Episode episode = new Episode(team);
            Instant start = installation.now();
            Optional<Violation> violation = Optional.empty();
            try {
                episode.play(steps, errors);
            } catch (Violation broken) {
                log.warn("episode failed: {}", broken.getMessage());
                violation = Optional.of(broken);
            }
            return new Result(
                    violation,
                    episode.effective,
                    episode.story,
                    episode.replies,
                    episode.reads,
                    Duration.between(start, installation.now()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void play(List<Step> steps, ErrorLog errors) throws IOException {
        convergence.await();
        for (Step step : steps) {
            int lines = story.size();
            effective.add(step);
            take(step);
            errors.check();
            if (story.size() == lines) {
                effective.removeLast();
            }
        }
        tell("everything is deleted");
        Teardown teardown = new Teardown(team);
        teardown.deleteEverything();
        team.asOwner("projects.create", Map.of("name", "rescue"));
        backups.check();
        teardown.deleteEverything();
        convergence.await();
        teardown.requireNothingLeft();
        List<?> differences = installation.replayDifferences();
        if (!differences.isEmpty()) {
            throw new Violation("a replay gives the same views", differences);
        }
        errors.check();
    }

    private void take(Step step) throws IOException {
        if (!(step instanceof Step.Act)) {
            tell(step.toString());
        }
        switch (step) {
            case Step.Act(Action action, Actor actor, long seed) -> {
                try {
                    var _ = action.run().apply(new Turn(team, this::send, actor, seed));
                } catch (Turn.Skipped skipped) {
                    log.debug("skipped operation={}", action.operation());
                }
            }
            case Step.Pause() -> installation.advance(Duration.ofSeconds(3));
            case Step.RestartServer() -> team.api.restartServer();
            case Step.RestartAgent(int node) ->
                installation.machines().get(node).restartAgent();
            case Step.Reboot(int node) -> {
                Machine machine = installation.machines().get(node);
                team.disturbed.add(machine.id());
                machine.reboot();
            }
            case Step.Quiet(Duration time) -> rest(time);
        }
    }

    private Reply send(Actor actor, String operation, Map<String, ?> body, String... ids) {
        Reply reply = team.api.call(actor, operation, body, ids);
        if (team.api.isRead(operation)) {
            log.info("read: {}", operation);
            reads++;
            return reply;
        }
        replies.add(reply);
        String line = actor + " " + reply + " " + List.of(ids) + " "
                + (body.containsKey("document")
                        ? ""
                        : new TreeMap<>(body).toString().replaceAll("\n+", "; "));
        if (reply.accepted()) {
            tell(line);
        } else {
            log.info("refused: {}", line);
        }
        protection.check(actor, body, reply);
        return reply;
    }

    private void rest(Duration time) {
        Approvals approvals = new Approvals(team);
        List<Item> waiting = approvals.waiting();
        convergence.await();
        approvals.check(waiting);
        if (time.isPositive()
                && installation
                                .remainingTime()
                                .compareTo(time.plus(Teardown.RETENTION).plusDays(1))
                        > 0) {
            installation.advance(time);
            convergence.await();
            approvals.check(waiting);
        }
        restarts.check();
        backups.check();
    }

    private void tell(String line) {
        log.info("step: {}", line);
        story.add(line);
    }
}
