package dev.vt.simulation.check;

import dev.vt.simulation.history.Call;
import dev.vt.simulation.history.Operation;
import dev.vt.simulation.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks that the final state contains an acknowledged addition exactly once, a refused one never, and one of unknown
 * outcome at most once. Pure.
 */
public final class SetCheck {
    /**
     * An element of the final state.
     *
     * @param key the key of the addition
     * @param id the id that the server assigned
     */
    public record Element(String key, String id) {}

    private SetCheck() {}

    /** @param where names the server in messages */
    public static List<Violation> check(List<Operation> history, List<Element> state, String where) {
        Map<String, List<Operation>> additions = history.stream()
                .filter(operation -> operation.call() instanceof Call.Add)
                .collect(Collectors.groupingBy(Operation::key, TreeMap::new, Collectors.toList()));
        Map<String, List<String>> present = state.stream()
                .collect(Collectors.groupingBy(
                        Element::key, TreeMap::new, Collectors.mapping(Element::id, Collectors.toList())));
        List<Violation> out = new ArrayList<>();
        additions.forEach((key, attempts) -> {
            List<String> ids = present.getOrDefault(key, List.of());
            Set<String> acknowledged = acknowledged(attempts);
            if (acknowledged.size() > 1) {
                out.add(Violation.of("doubled", key + " was acknowledged under several ids", attempts));
            }
            if (ids.size() > 1) {
                out.add(Violation.of("doubled", where + " has " + key + " as " + ids, attempts));
            }
            if (!ids.containsAll(acknowledged)) {
                out.add(Violation.of("lost", where + " lacks " + key + " as " + acknowledged, attempts));
            }
            if (!ids.isEmpty() && attempts.stream().allMatch(one -> one.outcome() instanceof Outcome.Refused)) {
                out.add(Violation.of("refused but done", where + " has " + key, attempts));
            }
        });
        present.forEach((key, ids) -> {
            if (!additions.containsKey(key)) {
                out.add(Violation.of("invented", where + " has " + key + ", which no client added", ids));
            }
        });
        return out;
    }

    private static Set<String> acknowledged(List<Operation> attempts) {
        Set<String> out = new TreeSet<>();
        for (Operation attempt : attempts) {
            if (attempt.outcome() instanceof Outcome.Added(String id)) {
                out.add(id);
            }
        }
        return out;
    }
}
