package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Reports which revision each server is using. Only servers read the configuration; agents and edges receive plans and
 * tables derived from it. A server knows only its own revision, so that of the others is null.
 */
final class ConfigStatus {
    private final Supplier<SortedMap<String, String>> serverNames;
    private final ConfigRevisions revisions;
    private final ConfigWatch watch;
    private final String serverId;

    ConfigStatus(
            Supplier<SortedMap<String, String>> serverNames,
            ConfigRevisions revisions,
            ConfigWatch watch,
            String serverId) {
        this.serverNames = serverNames;
        this.revisions = revisions;
        this.watch = watch;
        this.serverId = serverId;
    }

    ObjectNode json() {
        long newest = revisions.newest().map(ConfigRevision::revision).orElse(0L);
        ObjectNode out = Json.object().put("revision", newest);
        ArrayNode components = out.putArray("components");
        SortedMap<String, String> servers = serverNames.get();
        servers.forEach((id, name) -> components.add(component(id, name, newest)));
        if (!servers.containsKey(serverId)) {
            components.add(component(serverId, serverId, newest));
        }
        return out;
    }

    private ObjectNode component(String id, String name, long newest) {
        ObjectNode out = Json.object().put("kind", "server").put("id", id).put("name", name);
        ArrayNode restart = Json.array();
        if (id.equals(serverId)) {
            long here = watch.active().revision();
            watch.awaitingRestart().forEach(restart::add);
            out.put("revision", here).put("lags", here < newest || !restart.isEmpty());
        } else {
            out.putNull("revision").put("lags", false);
        }
        out.set("restart_keys", restart);
        return out;
    }
}
