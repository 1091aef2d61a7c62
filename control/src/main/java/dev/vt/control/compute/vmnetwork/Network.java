package dev.vt.control.compute.vmnetwork;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.cluster.config.Ipv4Range;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import dev.vt.overlay.address.Ipv6Prefix;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/** A VM network and its members, as stored in the view. */
record Network(AggregateRow row, NetworkDefinition definition, List<NetworkMember> members) {
    static Network of(ResultSet row) throws SQLException {
        String cidr4 = row.getString("cidr4");
        return new Network(
                AggregateRow.of(row),
                new NetworkDefinition(
                        row.getString("name"),
                        row.getInt("vni"),
                        Ipv6Prefix.parse(row.getString("cidr6")),
                        cidr4 == null ? null : Ipv4Range.parse(cidr4),
                        row.getInt("mtu"),
                        NetworkDefinition.Span.of(row.getString("span")),
                        NetworkDefinition.Gateway.of(row.getString("gateway"))),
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
        return new NewEvent(key(id), event.type(), Owner.NONE, event.payload());
    }

    AggregateKey key() {
        return key(row.id());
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
        ArrayNode vms = out.putArray("vms");
        members.forEach(member -> vms.addObject()
                .put("vm_id", member.vmId())
                .put("ipv6", member.ipv6())
                .put("ipv4", member.ipv4()));
        return out;
    }
}
