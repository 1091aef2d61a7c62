package dev.vt.api.edge;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The delta between two tables of an edge. Only routes are sent as a difference; the other fields have their values
 * from the new table.
 *
 * @param since the revision of the table to which the delta applies
 * @param revision the revision of the new table
 * @param gone the ids of removed routes, sorted
 * @param routes new and changed routes, sorted by id
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record EdgeTableChange(
        long since,
        long revision,
        EdgeTable.@Nullable Settings settings,
        @Nullable Boolean withdrawn,
        @Nullable Boolean draining,
        List<String> gone,
        List<EdgeTable.Route> routes,
        @Nullable String region) {
    public EdgeTableChange {
        gone = List.copyOf(gone);
        routes = List.copyOf(routes);
    }

    /** Computes the delta between two tables of the same cluster. */
    public static EdgeTableChange between(EdgeTable before, EdgeTable after) {
        List<String> gone = new ArrayList<>();
        List<EdgeTable.Route> changed = new ArrayList<>();
        List<EdgeTable.Route> old = before.routes();
        int at = 0;
        for (EdgeTable.Route route : after.routes()) {
            // The common case, and cheap: a table derived from the previous one shares its unchanged route objects.
            if (at < old.size() && old.get(at).equals(route)) {
                at++;
                continue;
            }
            while (at < old.size() && old.get(at).routeId().compareTo(route.routeId()) < 0) {
                gone.add(old.get(at++).routeId());
            }
            changed.add(route);
            if (at < old.size() && old.get(at).routeId().equals(route.routeId())) {
                at++;
            }
        }
        old.subList(at, old.size()).forEach(route -> gone.add(route.routeId()));
        return new EdgeTableChange(
                before.revision(),
                after.revision(),
                after.settings(),
                after.withdrawn(),
                after.draining(),
                gone,
                changed,
                after.region());
    }

    /** Returns the new table. It shares unchanged route objects with {@code before}. */
    public EdgeTable applyTo(EdgeTable before) {
        TreeMap<String, Optional<EdgeTable.Route>> edits = new TreeMap<>();
        gone.forEach(id -> edits.put(id, Optional.empty()));
        routes.forEach(route -> edits.put(route.routeId(), Optional.of(route)));
        List<EdgeTable.Route> old = before.routes();
        List<EdgeTable.Route> after = new ArrayList<>(old.size() + routes.size());
        int from = 0;
        for (var edit : edits.entrySet()) {
            int at = firstNotBefore(edit.getKey(), old, from);
            after.addAll(old.subList(from, at));
            edit.getValue().ifPresent(after::add);
            from = at < old.size() && old.get(at).routeId().equals(edit.getKey()) ? at + 1 : at;
        }
        after.addAll(old.subList(from, old.size()));
        return new EdgeTable(before.clusterId(), revision, settings, withdrawn, draining, after, region);
    }

    private static int firstNotBefore(String id, List<EdgeTable.Route> sorted, int from) {
        int low = from;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (sorted.get(middle).routeId().compareTo(id) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
