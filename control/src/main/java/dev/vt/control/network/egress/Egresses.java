package dev.vt.control.network.egress;

import dev.vt.kernel.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;

/** The facade for egress rules. */
public final class Egresses {
    private Egresses() {}

    /** Returns the egress of those environments that have set one, by id, within the caller's transaction. */
    public static Map<String, Egress> of(Handle handle, List<String> envIds) {
        Map<String, Egress> out = new TreeMap<>();
        if (!envIds.isEmpty()) {
            handle.createQuery("SELECT env_id, egress FROM env_egress WHERE env_id IN (<envs>)")
                    .bindList("envs", envIds)
                    .map((row, context) ->
                            Map.entry(row.getString("env_id"), Egress.parse(Json.parse(row.getString("egress")))))
                    .forEach(entry -> out.put(entry.getKey(), entry.getValue()));
        }
        return out;
    }
}
