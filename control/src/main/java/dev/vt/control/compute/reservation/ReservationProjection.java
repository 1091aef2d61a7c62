package dev.vt.control.compute.reservation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.cluster.config.ClusterConfig;
import dev.vt.control.cluster.config.ConfigWatch;
import dev.vt.control.compute.instance.InstanceEvent;
import dev.vt.control.compute.instance.InstanceQueries;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.compute.policy.SchedulerSettings;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.StoredEvent;
import dev.vt.eventlog.ViewWrites;
import dev.vt.scheduler.view.Resources;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/**
 * Maintains the core views {@code node_reservations}, which the capacity precondition checks, and {@code ipam}. Reads
 * the instances and the VMs. Each reserves resources until it is reported stopped; a VM's disk is reserved until the VM
 * is deleted.
 */
public final class ReservationProjection implements Projection {
    private static final String CONFIG = "config.";
    private static final String VM = "vm.";
    private static final Set<String> NODE_EVENTS = Set.of("node.enrolled", "node.capacity_updated");
    static final String RECLAIMED = "address.reclaimed";
    private static final String NODE_DELETED = "node.deleted";
    private static final String RECOVERY_STARTED = "recovery.created";
    private static final String ORPHAN_FOUND = "orphan.created";
    private static final String ORPHAN_RESOLVED = "orphan.deleted";
    private static final Set<String> RESTORE_EVENTS = Set.of(RECOVERY_STARTED, ORPHAN_FOUND, ORPHAN_RESOLVED);

    private static final String RESERVATIONS = """
        CREATE TABLE node_reservations (
          node_id text COLLATE "C" PRIMARY KEY,
          overlay_ipv6 text COLLATE "C" NOT NULL,
          physical_cpu_millis bigint NOT NULL,
          physical_memory_bytes bigint NOT NULL,
          physical_disk_bytes bigint NOT NULL,
          allocatable_memory_bytes bigint NOT NULL,
          reserved_cpu_millis bigint NOT NULL,
          reserved_memory_bytes bigint NOT NULL,
          reserved_disk_bytes bigint NOT NULL,
          instances integer NOT NULL,
          next_address bigint NOT NULL,
          last_event_id bigint NOT NULL
        )\
        """;

    private static final String IPAM = """
        CREATE TABLE ipam (
          address text COLLATE "C" PRIMARY KEY,
          org_id text COLLATE "C",
          env_id text COLLATE "C",
          owner_type text COLLATE "C" NOT NULL,
          owner_id text COLLATE "C" NOT NULL,
          node_id text COLLATE "C" NOT NULL,
          allocated_at timestamptz NOT NULL,
          released_at timestamptz,
          cooldown_until timestamptz,
          last_event_id bigint NOT NULL
        )\
        """;

    private final VmLookup vms;

    public ReservationProjection(VmLookup vms) {
        this.vms = vms;
    }

    @Override
    public String name() {
        return "node_reservations";
    }

    @Override
    public int codeVersion() {
        return 4;
    }

    @Override
    public List<String> ddl() {
        return List.of(RESERVATIONS, IPAM, "CREATE INDEX ON ipam (owner_id)");
    }

    @Override
    public List<ViewTable> tables() {
        return List.of(
                new ViewTable("node_reservations", List.of("node_id")), new ViewTable("ipam", List.of("address")));
    }

    @Override
    public boolean handles(String eventType) {
        return NODE_EVENTS.contains(eventType)
                || eventType.equals(NODE_DELETED)
                || RESTORE_EVENTS.contains(eventType)
                || eventType.equals(RECLAIMED)
                || eventType.equals(Instances.TASK_PRUNED)
                || eventType.startsWith(CONFIG)
                || eventType.startsWith(VM)
                || eventType.equals(InstanceEvent.ALLOCATED)
                || eventType.equals(InstanceEvent.STATUS_CHANGED);
    }

    @Override
    public void apply(StoredEvent event, Handle tx) {
        if (NODE_EVENTS.contains(event.type())) {
            setCapacity(event, tx);
            return;
        }
        if (event.type().equals(NODE_DELETED)) {
            // A node without a row has no capacity, so nothing more is allocated on it.
            ViewWrites.of(tx)
                    .update("DELETE FROM node_reservations WHERE node_id = :node")
                    .bind("node", event.aggregate().id())
                    .add();
            return;
        }
        if (RESTORE_EVENTS.contains(event.type())) {
            applyRestore(event, tx);
            return;
        }
        if (event.type().equals(RECLAIMED)) {
            releaseAddress(event, tx, event.payload().path("owner_id").asText());
            return;
        }
        if (event.type().equals(Instances.TASK_PRUNED)) {
            ViewWrites.of(tx)
                    .add(
                            Reservations.DELETE_ADDRESS,
                            event.payload().path("instance_id").asText());
            return;
        }
        if (event.type().startsWith(CONFIG)) {
            updateAllocatable(event, tx);
            return;
        }
        if (event.type().startsWith(VM)) {
            applyVm(event, tx);
            return;
        }
        switch (InstanceEvent.CODEC.parse(event)) {
            case InstanceEvent.Allocated allocated -> {
                takeAddress(event, tx, allocated.nodeId(), allocated.overlayIpv6());
                recount(event, tx, allocated.nodeId());
            }
            case InstanceEvent.StatusChanged changed -> {
                if (changed.status() == dev.vt.scheduler.view.InstanceStatus.STOPPED) {
                    releaseAddress(event, tx, event.aggregate().id());
                    recount(
                            event,
                            tx,
                            InstanceQueries.nodeOf(tx, event.aggregate().id()));
                }
            }
            case InstanceEvent.DesiredStateChanged changed -> {}
        }
    }

    private static void applyRestore(StoredEvent event, Handle tx) {
        JsonNode payload = event.payload();
        if (event.type().equals(RECOVERY_STARTED)) {
            // Each allocation is an event, and this id is above those of all lost events. Higher numbers were therefore
            // never used, not even by a node that does not report.
            ViewWrites.of(tx)
                    .update(
                            "UPDATE node_reservations SET next_address = greatest(next_address, :event), last_event_id = :event")
                    .bind("event", event.eventId())
                    .add();
        } else if (event.type().equals(ORPHAN_RESOLVED)) {
            releaseAddress(event, tx, event.aggregate().id());
        } else if (payload.path("reason").asText().equals("unknown") && payload.has("address")) {
            takeAddress(
                    event,
                    tx,
                    payload.path("node_id").asText(),
                    payload.path("address").asText());
        }
    }

    private void applyVm(StoredEvent event, Handle tx) {
        boolean addressed = !event.payload().path("overlay_ipv6").asText().isEmpty();
        String left = event.payload().path("left_node_id").asText();
        if (!left.isEmpty()) {
            recount(event, tx, left);
        } else if (event.type().equals("vm.placed") && addressed) {
            takeAddress(
                    event,
                    tx,
                    event.payload().path("node_id").asText(),
                    event.payload().path("overlay_ipv6").asText());
        } else if (event.payload().path("status").asText().equals("deleted")) {
            releaseAddress(event, tx, event.aggregate().id());
        }
        vms.nodeOf(tx, event.aggregate().id()).ifPresent(nodeId -> recount(event, tx, nodeId));
    }

    private static void setCapacity(StoredEvent event, Handle tx) {
        JsonNode inventory = event.payload().path("inventory");
        Resources physical = new Resources(
                inventory.path("cpu_millis").asLong(),
                inventory.path("memory_bytes").asLong(),
                inventory.path("disk_bytes").asLong());
        ViewWrites.of(tx)
                .update("""
                    INSERT INTO node_reservations (node_id, overlay_ipv6, physical_cpu_millis, physical_memory_bytes,
                      physical_disk_bytes, allocatable_memory_bytes, reserved_cpu_millis, reserved_memory_bytes,
                      reserved_disk_bytes, instances, next_address, last_event_id)
                    VALUES (:node, :address, :cpu, :memory, :disk, :allocatable, 0, 0, 0, 0, 1, :event)
                    ON CONFLICT (node_id) DO UPDATE SET physical_cpu_millis = :cpu, physical_memory_bytes = :memory,
                      physical_disk_bytes = :disk, allocatable_memory_bytes = :allocatable, last_event_id = :event\
                    """)
                .bind("node", event.aggregate().id())
                .bind("address", event.payload().path("overlay_ipv6").asText())
                .bind("cpu", physical.cpuMillis())
                .bind("memory", physical.memoryBytes())
                .bind("disk", physical.diskBytes())
                .bind("allocatable", SchedulerSettings.allocatableMemory(ConfigWatch.asOf(tx), physical))
                .bind("event", event.eventId())
                .add();
    }

    /** Recomputes every node's allocatable memory, because the configured system reserve may have changed. */
    private static void updateAllocatable(StoredEvent event, Handle tx) {
        ClusterConfig config = ConfigWatch.asOf(tx);
        record Machine(String id, Resources physical) {}
        List<Machine> machines = tx.createQuery("SELECT node_id, physical_cpu_millis, physical_memory_bytes,"
                        + " physical_disk_bytes FROM node_reservations ORDER BY node_id")
                .map((row, context) ->
                        new Machine(row.getString(1), new Resources(row.getLong(2), row.getLong(3), row.getLong(4))))
                .list();
        for (Machine machine : machines) {
            ViewWrites.of(tx)
                    .update("UPDATE node_reservations SET allocatable_memory_bytes = :allocatable,"
                            + " last_event_id = :event WHERE node_id = :node")
                    .bind("allocatable", SchedulerSettings.allocatableMemory(config, machine.physical()))
                    .bind("event", event.eventId())
                    .bind("node", machine.id())
                    .add();
        }
    }

    private void recount(StoredEvent event, Handle tx, String nodeId) {
        VmLookup.Reserved byVms = vms.reservedOn(tx, nodeId);
        InstanceQueries.Load byInstances = InstanceQueries.loadOn(tx, nodeId);
        ViewWrites.of(tx)
                .update("""
                        UPDATE node_reservations SET reserved_cpu_millis = :cpu, reserved_memory_bytes = :memory,
                          reserved_disk_bytes = :disk, instances = :guests, last_event_id = :event
                        WHERE node_id = :node""")
                .bind("cpu", byInstances.reserved().cpuMillis() + byVms.cpuMillis())
                .bind("memory", byInstances.reserved().memoryBytes() + byVms.memoryBytes())
                .bind("disk", byInstances.reserved().diskBytes() + byVms.diskBytes())
                .bind("guests", byInstances.instances() + byVms.guests())
                .bind("node", nodeId)
                .bind("event", event.eventId())
                .add();
    }

    private static void takeAddress(StoredEvent event, Handle tx, String nodeId, String address) {
        ViewWrites.of(tx)
                .update("UPDATE node_reservations SET next_address = greatest(next_address, :next) WHERE node_id ="
                        + " :node")
                .bind("next", AddressBlocks.number(address) + 1)
                .bind("node", nodeId)
                .add();
        ViewWrites.of(tx)
                .update("""
                    INSERT INTO ipam (address, org_id, env_id, owner_type, owner_id, node_id, allocated_at, last_event_id)
                    VALUES (:address, :org, :env, :type, :owner, :node, :at, :event)
                    ON CONFLICT (address) DO UPDATE SET org_id = :org, env_id = :env, owner_type = :type,
                      owner_id = :owner, allocated_at = :at, released_at = NULL, cooldown_until = NULL,
                      last_event_id = :event
                    WHERE ipam.owner_id <> :owner\
                    """)
                .bind("address", address)
                .bind("org", event.owner().orgId())
                .bind("env", event.owner().envId())
                .bind("type", event.aggregate().type())
                .bind("owner", event.aggregate().id())
                .bind("node", nodeId)
                .bind("at", event.occurredAt().atOffset(ZoneOffset.UTC))
                .bind("event", event.eventId())
                .add();
    }

    private static void releaseAddress(StoredEvent event, Handle tx, String ownerId) {
        Duration cooldown = ConfigWatch.asOf(tx).network().addressCooldown();
        ViewWrites.of(tx)
                .update("UPDATE ipam SET released_at = :at, cooldown_until = :cooldown, last_event_id = :event"
                        + " WHERE owner_id = :owner AND released_at IS NULL")
                .bind("at", event.occurredAt().atOffset(ZoneOffset.UTC))
                .bind("cooldown", event.occurredAt().plus(cooldown).atOffset(ZoneOffset.UTC))
                .bind("owner", ownerId)
                .bind("event", event.eventId())
                .add();
    }
}
