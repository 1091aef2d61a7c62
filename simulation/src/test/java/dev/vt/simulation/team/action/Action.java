package dev.vt.simulation.team.action;

import dev.vt.simulation.team.api.Actor;
import dev.vt.simulation.team.api.Item;
import dev.vt.simulation.team.api.Kind;
import dev.vt.simulation.team.api.Reply;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Something that a member of the team does.
 *
 * @param weight how often it is chosen
 * @param harmless whether it never allows a restart beyond what a release changes
 */
public record Action(String operation, int weight, Who who, boolean harmless, Function<Turn, Reply> run) {
    /** Who usually does it. The others try it occasionally. */
    public enum Who {
        ANYONE(Actor.OWNER, Actor.ADMIN, Actor.DEVELOPER, Actor.DEVELOPER),
        DEPLOYER(Actor.OWNER, Actor.ADMIN, Actor.DEVELOPER, Actor.CI),
        ADMIN(Actor.OWNER, Actor.ADMIN),
        OPERATOR(Actor.OWNER);

        private final List<Actor> usual;

        Who(Actor... usual) {
            this.usual = List.of(usual);
        }

        public Actor choose(Random random) {
            List<Actor> actors = random.nextInt(10) == 0 ? List.of(Actor.values()) : usual;
            return actors.get(random.nextInt(actors.size()));
        }

        Action does(int weight, String operation) {
            return does(weight, operation, _ -> Map.of());
        }

        Action does(int weight, String operation, Function<Turn, Map<String, ?>> body) {
            return new Action(
                    operation,
                    weight,
                    this,
                    true,
                    turn -> turn.send(operation, turn.perhapsMistyped(body.apply(turn))));
        }
    }

    public static List<Action> all() {
        return Stream.concat(mutations().stream(), Reads.all().stream()).toList();
    }

    public static List<Action> mutations() {
        return Stream.of(AppActions.all(), DeployActions.all(), DataActions.all(), VmActions.all(), AdminActions.all())
                .flatMap(List::stream)
                .toList();
    }

    Action after(Consumer<Turn> preparation) {
        return new Action(operation, weight, who, harmless, turn -> {
            preparation.accept(turn);
            return run.apply(turn);
        });
    }

    Action on(Kind kind, Predicate<Item> filter) {
        return after(turn -> turn.pick(kind, filter));
    }

    /** Keeps the installation small, so that the actions meet each other. */
    Action upTo(int limit, Kind kind) {
        return after(turn -> turn.skipUnless(turn.count(kind) < limit));
    }

    /** Skips four of five turns of an action that is slow, or that would keep resources from growing old. */
    Action rarely() {
        return after(turn -> turn.skipUnless(turn.chance(20)));
    }

    /** Adds what follows an accepted request. */
    Action then(BiConsumer<Turn, Reply> effect) {
        return new Action(operation, weight, who, harmless, turn -> {
            Reply reply = run.apply(turn);
            if (reply.accepted()) {
                effect.accept(turn, reply);
            }
            return reply;
        });
    }

    Action disturbing(BiConsumer<Turn, Reply> effect) {
        return new Action(operation, weight, who, false, run).then(effect);
    }

    /** Allows what this field of the picked resource names to restart. */
    Action restarts(Kind kind, String field) {
        return disturbing((turn, _) -> turn.disturb(turn.pick(kind).text(field)));
    }

    Action restarts(Kind kind) {
        return restarts(kind, "id");
    }
}
