package dev.vt.control.compute.vmnetwork;

import dev.vt.control.framework.resource.AggregateTable;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import dev.vt.kernel.CanonicalJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the core view {@code networks} from {@code network.*} events. A deleted VM is removed from all networks.
 */
final class NetworkProjection implements Projection {
    private static final String VM_DELETED = "vm.deleted";
    private static final AggregateTable TABLE = AggregateTable.of(
                    "networks",
                    "name text COLLATE \"C\" NOT NULL",
                    "vni integer NOT NULL",
                    "cidr6 text COLLATE \"C\" NOT NULL",
                    "cidr4 text COLLATE \"C\"",
                    "mtu integer NOT NULL",
                    "span text COLLATE \"C\" NOT NULL",
                    "gateway text COLLATE \"C\" NOT NULL",
                    "bridge text COLLATE \"C\"",
                    "vlan integer",
                    "members text COLLATE \"C\" NOT NULL")
            .indexedBy("name");

    @Override
    public String name() {
        return "networks";
    }

    @Override
    public int codeVersion() {
        return 3;
    }

    @Override
    public List<String> ddl() {
        return TABLE.ddl();
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(TABLE.view());
    }

    @Override
    public boolean handles(String eventType) {
        return eventType.startsWith("network.") || eventType.equals(VM_DELETED);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        if (event.type().equals(VM_DELETED)) {
            leaveAll(event, tx);
            return;
        }
        switch (NetworkEvent.parse(event.type(), event.payload())) {
            case NetworkEvent.Created(NetworkDefinition network) -> {
                Map<String, @Nullable Object> row = columns(network);
                row.put("members", "[]");
                TABLE.insert(tx, event, row);
            }
            case NetworkEvent.Updated(NetworkDefinition network) -> TABLE.update(tx, event, columns(network));
            case NetworkEvent.Deleted() -> TABLE.delete(tx, event);
            case NetworkEvent.VmJoined joined -> members(event, tx, joined);
            case NetworkEvent.VmLeft left -> members(event, tx, left);
        }
    }

    private static Map<String, @Nullable Object> columns(NetworkDefinition network) {
        Map<String, @Nullable Object> row = new HashMap<>();
        row.put("name", network.name());
        row.put("vni", network.vni());
        row.put("cidr6", network.cidr6().toString());
        row.put("cidr4", network.cidr4() == null ? null : network.cidr4().cidr());
        row.put("mtu", network.mtu());
        row.put("span", network.span().word());
        row.put("gateway", network.gateway().word());
        row.put("bridge", network.lan() == null ? null : network.lan().bridge());
        row.put("vlan", network.lan() == null ? null : network.lan().vlan());
        return row;
    }

    private static void members(StoredEvent event, Handle tx, NetworkEvent happened) {
        Network network = VmNetworks.find(tx, event.aggregate().id()).orElseThrow();
        TABLE.update(tx, event, Map.of("members", after(network, happened)));
    }

    private static String after(Network network, NetworkEvent happened) {
        return NetworkDecider.evolve(network.state(), happened) instanceof NetworkState.Live live
                ? CanonicalJson.text(Network.json(live.members()))
                : "[]";
    }

    /** Leaves the network's version unchanged, because the event belongs to the VM. */
    private static void leaveAll(StoredEvent event, Handle tx) {
        String vmId = event.aggregate().id();
        for (Network network : VmNetworks.withVm(tx, vmId)) {
            ViewWrites.of(tx)
                    .add(
                            "UPDATE networks SET members = ?, last_event_id = ? WHERE id = ? AND last_event_id < ?",
                            after(network, new NetworkEvent.VmLeft(vmId)),
                            event.eventId(),
                            network.row().id(),
                            event.eventId());
        }
    }
}
