package dev.vt.simulation.team;

import dev.vt.simulation.team.action.Action;
import dev.vt.simulation.team.api.Actor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** One element of a sequence. Any step can run in any state, so every subsequence is a valid sequence. */
sealed interface Step {
    List<Integer> REST_HOURS = List.of(2, 20, 100, 240, 600, 900);

    record Act(Action action, Actor actor, long seed) implements Step {}

    /** A few seconds pass, so that the next requests meet work in progress. */
    record Pause() implements Step {}

    record RestartServer() implements Step {}

    record RestartAgent(int node) implements Step {}

    record Reboot(int node) implements Step {}

    /** The team rests until vt has converged, and then for this long. The rules are checked afterwards. */
    record Quiet(Duration time) implements Step {}

    /** Returns rounds of work. Each starts with a few harmless actions, because a busy period excuses most restarts. */
    static List<Step> generate(long seed, int rounds) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Action> weighted = Action.all().stream()
                .flatMap(action -> Collections.nCopies(action.weight(), action).stream())
                .toList();
        List<Action> harmless = weighted.stream().filter(Action::harmless).toList();
        List<Step> steps = new ArrayList<>();
        for (String first : List.of("projects.create", "apps.create", "databases.create")) {
            steps.add(new Act(
                    weighted.stream()
                            .filter(action -> action.operation().equals(first))
                            .findFirst()
                            .orElseThrow(),
                    Actor.OWNER,
                    random.nextLong()));
        }
        steps.add(new Quiet(Duration.ZERO));
        for (int round = 0; round < rounds; round++) {
            for (int left = random.nextInt(60, 240); left > 0; left--) {
                steps.add(next(random, harmless, true));
            }
            steps.add(new Quiet(Duration.ZERO));
            for (int left = random.nextInt(40, 2600); left > 0; left--) {
                steps.add(next(random, weighted, false));
            }
            steps.add(new Quiet(Duration.ofHours(REST_HOURS.get(random.nextInt(REST_HOURS.size())))));
        }
        return steps;
    }

    private static Step next(Random random, List<Action> actions, boolean calm) {
        int roll = random.nextInt(6000);
        if (roll < 1) {
            return new RestartServer();
        }
        if (roll < 5) {
            return calm || random.nextBoolean() ? new RestartAgent(random.nextInt(3)) : new Reboot(random.nextInt(3));
        }
        if (roll < 14) {
            return new Pause();
        }
        Action action = actions.get(random.nextInt(actions.size()));
        return new Act(action, action.who().choose(random), random.nextLong());
    }
}
