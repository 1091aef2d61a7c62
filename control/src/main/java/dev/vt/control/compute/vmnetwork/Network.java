package dev.vt.control.compute.vmnetwork;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.WorkloadSpec.Lan;
import dev.vt.control.cluster.config.Ipv4Range;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv6Prefix;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;

/** A VM network and its members, as stored in the view. */
record Network(AggregateRow row, NetworkDefinition definition, List<NetworkMember> members) {
    static Network of(ResultSet row) throws SQLException {
        String cidr4 = row.getString("cidr4");
        String bridge = row.getString("bridge");
        return new Network(
                AggregateRow.of(row),
                new NetworkDefinition(
                        row.getString("name"),
                        row.getInt("vni"),
                        Ipv6Prefix.parse(row.getString("cidr6")),
                        cidr4 == null ? null : Ipv4Range.parse(cidr4),
                        row.getInt("mtu"),
                        NetworkDefinition.Span.of(row.getString("span")),
                        NetworkDefinition.Gateway.of(row.getString("gateway")),
                        bridge == null ? null : new Lan(bridge, row.getInt("vlan"))),
                Json.parse(row.getString("members"))
                        .valueStream()
                        .map(NetworkEvent::member)
                        .toList());
    }

    static ArrayNode json(List<NetworkMember> members) {
        ArrayNode out = Json.array();
        members.forEach(member -> out.add(NetworkEvent.json(member)));
        return out;
    }

    static AggregateKey key(String id) {
        return new AggregateKey("network", id);
    }

    static NewEvent encode(String id, NetworkEvent event) {
        return new NewEvent(key(id), event.type(), event.version(), Owner.NONE, event.payload(), null, null);
    }

    AggregateKey key() {
        return key(row.id());
    }

    /** Returns a VM's MAC address, which is locally administered. It is deterministic, so all servers and nodes agree on it. */
    String mac(String vmId) {
        byte[] hash = Digests.sha256((row.id() + "/" + vmId).getBytes(StandardCharsets.UTF_8));
        return "02:" + HexFormat.ofDelimiter(":").formatHex(hash, 0, 5);
    }

    NetworkState state() {
        return row.deleted() ? new NetworkState.Gone() : new NetworkState.Live(definition, members);
    }

    ObjectNode json() {
        ObjectNode out = row.json()
                .put("name", definition.name())
                .put("vni", definition.vni())
                .put("cidr6", definition.cidr6().toString())
                .put(
                        "cidr4",
                        definition.cidr4() == null ? null : definition.cidr4().cidr())
                .put("mtu", definition.mtu())
                .put("span", definition.span().word())
                .put("gateway", definition.gateway().word());
        Lan lan = definition.lan();
        out.put("bridge", lan == null ? null : lan.bridge())
                .put("vlan", lan == null || lan.vlan() == 0 ? null : Integer.valueOf(lan.vlan()));
        ArrayNode vms = out.putArray("vms");
        members.forEach(member -> vms.addObject()
                .put("vm_id", member.vmId())
                .put("mac", mac(member.vmId()))
                .put("ipv6", member.ipv6())
                .put("ipv4", member.ipv4()));
        return out;
    }
}
