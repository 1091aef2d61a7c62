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
    record Act(Action action, Actor actor, long seed) implements Step {}

    /** A few seconds pass, so that the next requests meet work in progress. */
    record Pause() implements Step {}

    record RestartServer() implements Step {}

    record RestartAgent(int node) implements Step {}

    record Reboot(int node) implements Step {}

    /** The team rests until vt has converged, and then for this long. The rules are checked afterwards. */
    record Quiet(Duration time) implements Step {}

    /** Returns rounds of work, each followed by a quiet period. Some have only harmless actions, which must restart nothing. */
    static List<Step> generate(long seed, int rounds) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        List<Action> weighted = Action.all().stream()
                .flatMap(action -> Collections.nCopies(action.weight(), action).stream())
                .toList();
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
            boolean calm = random.nextInt(5) < 2;
            List<Action> actions = weighted.stream()
                    .filter(action -> action.harmless() || !calm)
                    .toList();
            for (int left = random.nextInt(40, 1400); left > 0; left--) {
                steps.add(next(random, actions, calm));
            }
            steps.add(new Quiet(
                    Duration.ofHours(List.of(0, 0, 2, 20, 100, 240, 600).get(random.nextInt(7)))));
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
