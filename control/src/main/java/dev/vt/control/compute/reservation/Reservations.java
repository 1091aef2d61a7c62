package dev.vt.control.compute.reservation;

import dev.vt.eventlog.Precondition;
import dev.vt.scheduler.view.Resources;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Reads the resources and addresses that are reserved on nodes. */
public final class Reservations {
    /** Deletes the address of the instance whose id is the parameter, when the instance leaves the views. */
    public static final String DELETE_ADDRESS = "DELETE FROM ipam WHERE owner_id = ?";

    public record OnNode(String nodeId, Resources reserved, int instances, long nextAddress) {}

    private Reservations() {}

    public static Map<String, OnNode> byNode(Handle handle) {
        return handle.createQuery("SELECT * FROM node_reservations")
                .map((row, context) -> onNode(row))
                .collect(Collectors.toMap(OnNode::nodeId, each -> each));
    }

    /** Returns the precondition that nothing is allocated on the node, or released, after this read. */
    public static Precondition unchanged(Handle handle, String nodeId) {
        long lastEventId = handle.createQuery("SELECT last_event_id FROM node_reservations WHERE node_id = :node")
                .bind("node", nodeId)
                .mapTo(Long.class)
                .findOne()
                .orElse(0L);
        return new Precondition.Row("node_reservations", nodeId, lastEventId);
    }

    /** Returns the addresses in use by block, or none while no node's IPv4 addresses are close to repeating. */
    public static Map<String, List<String>> heldAddresses(Handle handle, Collection<OnNode> nodes) {
        return nodes.stream().noneMatch(node -> AddressBlocks.mayRepeat(node.nextAddress()))
                ? Map.of()
                : handle.createQuery("SELECT address FROM ipam WHERE released_at IS NULL")
                        .mapTo(String.class)
                        .collect(Collectors.groupingBy(AddressBlocks::ofGuest));
    }

    private static OnNode onNode(ResultSet row) throws SQLException {
        return new OnNode(
                row.getString("node_id"),
                new Resources(
                        row.getLong("reserved_cpu_millis"),
                        row.getLong("reserved_memory_bytes"),
                        row.getLong("reserved_disk_bytes")),
                row.getInt("instances"),
                row.getLong("next_address"));
    }
}
