package dev.vt.control.compute.vmnetwork;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.WorkloadSpec.Lan;
import dev.vt.control.compute.placement.VmPlacements;
import dev.vt.control.fleet.node.Heartbeats;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.overlay.lan.Attachment;
import dev.vt.overlay.lan.HostLinks;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Excludes the nodes that cannot connect a VM to its bridged networks, by the interfaces in their heartbeats. Thread-safe. */
public record LanRequirements(Heartbeats heartbeats) implements VmPlacements.Networks {
    @Override
    public Map<String, Map<String, String>> obstacles(Handle handle, List<String> nodeIds) {
        Map<String, Map<String, String>> byVm = new HashMap<>();
        for (Network network : VmNetworks.live(handle)) {
            NetworkDefinition definition = network.definition();
            if (definition.lan() instanceof Lan lan && !network.members().isEmpty()) {
                for (String nodeId : nodeIds) {
                    obstacle(nodeId, lan, definition.mtu())
                            .map(reason -> "network " + definition.name() + ": " + reason)
                            .ifPresent(reason -> network.members()
                                    .forEach(member -> byVm.computeIfAbsent(member.vmId(), _ -> new HashMap<>())
                                            .putIfAbsent(nodeId, reason)));
                }
            }
        }
        return byVm;
    }

    private Optional<String> obstacle(String nodeId, Lan lan, int mtu) {
        Optional<HostLinks> links = heartbeats
                .last(nodeId)
                .map(last -> last.observed().path(HostLinks.OBSERVED))
                .flatMap(LanRequirements::parse);
        if (links.isEmpty()) {
            return Optional.of("the node has not reported its interfaces; it needs a connected agent of this release");
        }
        return links.get().attachment(lan, mtu) instanceof Attachment.Impossible(String reason)
                ? Optional.of(reason)
                : Optional.empty();
    }

    private static Optional<HostLinks> parse(JsonNode reported) {
        try {
            return reported.isObject() ? Optional.of(RecordJson.read(reported, HostLinks.class)) : Optional.empty();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
