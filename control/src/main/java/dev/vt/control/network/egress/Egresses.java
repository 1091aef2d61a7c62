package dev.vt.control.network.egress;

import dev.vt.control.apps.env.Env;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.NewEvent;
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

    /** Gives an environment the egress rules of another. */
    public static void copy(Draft draft, StateReader state, String fromEnvId, Env to) {
        Map<String, Egress> both = state.read(handle -> of(handle, List.of(fromEnvId, to.id())));
        Egress wanted = both.getOrDefault(fromEnvId, Egress.INTERNET);
        if (!wanted.equals(both.getOrDefault(to.id(), Egress.INTERNET))) {
            draft.expect(to.key(), to.row().resourceVersion())
                    .append(new NewEvent(to.key(), EgressProjection.SET, to.owner(), wanted.json()));
        }
    }
}
