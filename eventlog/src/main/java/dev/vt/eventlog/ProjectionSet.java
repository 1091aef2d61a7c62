package dev.vt.eventlog;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * All projections of a server. Core projections run in this order inside the batch's transaction, event by event.
 * Derived projections follow by checkpoint, each on a virtual thread, and may read core rows. Those rows may be newer
 * than the event, so a derived projection's rows must depend only on the latest state, never on when it read them.
 */
public record ProjectionSet(List<Projection> core, List<Projection> derived) {
    public static final ProjectionSet EMPTY = new ProjectionSet(List.of(), List.of());

    public ProjectionSet {
        core = List.copyOf(core);
        derived = List.copyOf(derived);
        Set<String> names = new HashSet<>();
        Set<String> tables = new HashSet<>();
        for (List<Projection> list : List.of(core, derived)) {
            for (Projection projection : list) {
                requireUnique(names, projection.name(), "projection");
                projection.tables().forEach(table -> requireUnique(tables, table.name(), "table"));
            }
        }
    }

    public static ProjectionSet core(Projection... core) {
        return new ProjectionSet(List.of(core), List.of());
    }

    private static void requireUnique(Set<String> seen, String name, String what) {
        if (!name.matches("[a-z][a-z0-9_]{0,50}")) {
            throw new IllegalArgumentException("not a " + what + " name: " + name);
        }
        if (!seen.add(name)) {
            throw new IllegalArgumentException("two projections have the " + what + " " + name);
        }
    }
}
