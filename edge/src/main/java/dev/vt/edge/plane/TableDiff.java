package dev.vt.edge.plane;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.edge.EdgeTable;
import dev.vt.kernel.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Compares a rejected table with the active one, route by route. Pure. */
final class TableDiff {
    private TableDiff() {}

    /** @return sorted by route: {@code + rt_x} is only desired, {@code - rt_x} only applied, {@code ~ rt_x field…} differs */
    static List<String> of(EdgeTable applied, EdgeTable desired) {
        Map<String, EdgeTable.Route> before = routes(applied);
        Map<String, EdgeTable.Route> after = routes(desired);
        Set<String> ids = new TreeSet<>(before.keySet());
        ids.addAll(after.keySet());
        List<String> lines = new ArrayList<>();
        for (String id : ids) {
            EdgeTable.Route old = before.get(id);
            EdgeTable.Route now = after.get(id);
            if (old == null) {
                lines.add("+ " + id);
            } else if (now == null) {
                lines.add("- " + id);
            } else if (!old.equals(now)) {
                lines.add("~ " + id + " " + String.join(" ", differing(Json.toTree(old), Json.toTree(now))));
            }
        }
        return lines;
    }

    private static Set<String> differing(JsonNode old, JsonNode now) {
        Set<String> fields = new TreeSet<>();
        old.fieldNames().forEachRemaining(fields::add);
        now.fieldNames().forEachRemaining(fields::add);
        fields.removeIf(field -> old.path(field).equals(now.path(field)));
        return fields;
    }

    private static Map<String, EdgeTable.Route> routes(EdgeTable table) {
        Map<String, EdgeTable.Route> routes = new TreeMap<>();
        table.routes().forEach(route -> routes.put(route.routeId(), route));
        return routes;
    }
}
