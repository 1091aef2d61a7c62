package dev.vt.simulation.team.action;

import dev.vt.simulation.team.api.Actor;
import dev.vt.simulation.team.api.Item;
import dev.vt.simulation.team.api.Kind;
import dev.vt.simulation.team.api.Reply;
import dev.vt.simulation.team.api.Team;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;

/** One action of one actor. Its choices come from its own seed, so that they mostly survive the removal of other steps. */
public final class Turn {
    /** The action has nothing to act on. */
    public static final class Skipped extends RuntimeException {
        Skipped() {
            super(null, null, false, false);
        }
    }

    /** Sends a mutating request, counts it and checks its effects. */
    @FunctionalInterface
    public interface Sender {
        Reply send(Actor actor, String operation, Map<String, ?> body, String... ids);
    }

    final Team team;
    final Random random;
    private final Sender sender;
    private final Actor actor;
    private final Map<Kind, Item> picked = new EnumMap<>(Kind.class);

    public Turn(Team team, Sender sender, Actor actor, long seed) {
        this.team = team;
        this.sender = sender;
        this.actor = actor;
        this.random = new Random(seed);
    }

    /** Sends a request about the resources that were picked, and picks those that its path still needs. */
    Reply send(String operation, Map<String, ?> body) {
        return sender.send(actor, operation, body, ids(operation));
    }

    /** Sends a request whose resource the rest of the turn uses. */
    Item create(Kind kind, String operation, Map<String, ?> body) {
        Reply reply = send(operation, body);
        skipUnless(reply.body().has("resource/id"));
        return use(kind, reply.body().item("resource"));
    }

    Item read(String operation, Map<String, ?> body) {
        Reply reply = team.api.call(Actor.OWNER, operation, body, ids(operation));
        skipUnless(reply.accepted());
        return reply.body();
    }

    private String[] ids(String operation) {
        return team.api.parameters(operation).stream()
                .map(parameter -> id(picked.keySet().stream()
                        .filter(kind -> kind.parameter.equals(parameter))
                        .findFirst()
                        .orElseGet(() -> Kind.of(parameter))))
                .toArray(String[]::new);
    }

    /** Returns the id of this turn's resource of a kind. The app is that of the environment, if one was picked. */
    String id(Kind kind) {
        return kind == Kind.APP && picked.containsKey(Kind.ENV)
                ? pick(Kind.ENV).text("app_id")
                : pick(kind).id();
    }

    Item pick(Kind kind) {
        if (picked.containsKey(kind)) {
            return picked.get(kind);
        }
        if (chance(5)) {
            return use(kind, oneOf(team.listings.everSeen(kind)));
        }
        boolean any = chance(10);
        return pick(kind, item -> any || isOrdinary(kind, item));
    }

    Item pick(Kind kind, Predicate<Item> filter) {
        return use(kind, oneOf(all(kind).stream().filter(filter).toList()));
    }

    Item use(Kind kind, Item item) {
        picked.put(kind, item);
        return item;
    }

    /** Most turns leave alone what vt manages, and what has ended. */
    private static boolean isOrdinary(Kind kind, Item item) {
        return switch (kind) {
            case APP, VOLUME -> !item.text("name").contains("pg-");
            case ENV -> !item.is("name", "db", "preview");
            case DEPLOY_APPROVAL -> item.is("status", "pending");
            case INSTANCE -> item.is("desired/state", "running");
            default -> true;
        };
    }

    List<Item> all(Kind kind) {
        return team.listings.of(kind, ids(kind.list));
    }

    long count(Kind kind) {
        return all(kind).stream().filter(item -> isOrdinary(kind, item)).count();
    }

    /** There are few names, so that they collide, and are used again after a rename or a deletion. */
    String name() {
        return oneOf("ash", "birch", "cedar", "elm", "fir", "larch", "maple", "oak", "pine", "rowan", "willow", "yew");
    }

    /** Occasionally gives one field a value that makes no sense. */
    Map<String, ?> perhapsMistyped(Map<String, ?> body) {
        if (body.isEmpty() || !chance(10)) {
            return body;
        }
        Map<String, Object> mistyped = new TreeMap<>(body);
        mistyped.put(
                oneOf(List.copyOf(mistyped.keySet())),
                oneOf(List.<Object>of(
                        "", "Prød ’1’", "a\0b", "x".repeat(300), -1, Long.MAX_VALUE, List.of(""), Map.of("", 1))));
        return mistyped;
    }

    String process() {
        return oneOf("web", "web", "worker", "store");
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    String oneOf(String... choices) {
        return oneOf(List.of(choices));
    }

    <T> T oneOf(List<T> choices) {
        skipUnless(!choices.isEmpty());
        return choices.get(random.nextInt(choices.size()));
    }

    void skipUnless(boolean condition) {
        if (!condition) {
            throw new Skipped();
        }
    }

    void disturb(String id) {
        team.disturbed.add(id);
    }
}
