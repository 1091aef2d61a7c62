package dev.vt.control.compute.vm;

import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.compute.vm.state.VmLocation;
import dev.vt.control.compute.vm.state.VmRestore;
import dev.vt.control.compute.vm.state.VmStatus;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.fleet.recovery.Recoveries;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.kernel.lease.Fencing;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * Shows VMs with the status that is known, which is {@code unknown} while their node does not report. Valid for one
 * transaction.
 */
public final class VmViews {
    /** The statuses that only the node can confirm. */
    private static final Set<VmStatus> REPORTED =
            EnumSet.of(VmStatus.STARTING, VmStatus.RUNNING, VmStatus.PAUSED, VmStatus.STOPPING);

    private static final String SHOWN = """
            (SELECT *, CASE WHEN node_id = ANY(string_to_array(:silent, ','))
               AND status = ANY(string_to_array(:reported, ',')) THEN 'unknown'
               WHEN node_id = ANY(string_to_array(:unconfirmed, ',')) AND status <> 'error' THEN 'unknown'
               ELSE status END AS shown_status
             FROM vms) AS shown""";

    static final int MAX_CONDITIONS = 100;

    private final Handle handle;
    private final VmHaLookup ha;
    private final Map<String, NodeOutage> outages;

    /** After a restore, even a VM that the log has as stopped may be running. */
    private final Set<String> unconfirmed;

    VmViews(Handle handle, VmHaLookup ha) {
        this.ha = ha;
        this.handle = handle;
        this.outages = NodeOutage.all(handle);
        this.unconfirmed = Recoveries.unconfirmedNodes(handle);
    }

    /** Returns a query over all VMs with the additional column {@code shown_status}. */
    public ListQuery listQuery() {
        ListQuery query = ListQuery.of(SHOWN);
        shownParameters().forEach(query::bind);
        return query;
    }

    /** Returns the number of VMs and templates by shown status. */
    List<Reading> counts() {
        return handle.createQuery("SELECT shown_status, count(*) FROM " + SHOWN
                        + " WHERE deleted_at IS NULL GROUP BY 1 ORDER BY 1")
                .bindMap(shownParameters())
                .map((row, context) -> Reading.of(row.getLong(2), row.getString(1)))
                .list();
    }

    private Map<String, String> shownParameters() {
        return Map.of(
                "silent", String.join(",", outages.keySet()),
                "unconfirmed", String.join(",", unconfirmed),
                "reported", REPORTED.stream().map(VmStatus::word).collect(Collectors.joining(",")));
    }

    /** The status that users see, with its reason. */
    public record KnownStatus(
            String status,
            @Nullable String reasonCode,
            @Nullable String detail) {}

    public KnownStatus status(Vm vm) {
        NodeOutage outage = outage(vm).orElse(null);
        if (outage != null) {
            VmHaStatus protection = ha(vm);
            return protection.detail() == null
                    ? new KnownStatus(NodeOutage.UNKNOWN, outage.reasonCode(), detail(vm, outage))
                    : new KnownStatus(NodeOutage.UNKNOWN, protection.state().word(), protection.detail());
        }
        if (vm.place() != null && unconfirmed.contains(vm.place().nodeId()) && vm.status() != VmStatus.ERROR) {
            return new KnownStatus(
                    NodeOutage.UNKNOWN,
                    "recovery_in_progress",
                    "the VM was " + vm.status().word() + " in the restored backup; see vt cluster recovery status");
        }
        return new KnownStatus(vm.status().word(), vm.reasonCode(), vm.detail());
    }

    public VmHaStatus ha(Vm vm) {
        Fencing fencing = vm.haFencing();
        VmLocation place = vm.place();
        return fencing == null
                ? VmHaStatus.OFF
                : ha.status(handle, vm, fencing, place == null ? null : outages.get(place.nodeId()));
    }

    /** Returns the VMs, without templates, whose disk is on the node. */
    public List<Vm> on(String nodeId) {
        return Vms.on(handle, nodeId).stream()
                .filter(vm -> !vm.definition().isTemplate())
                .toList();
    }

    /** Returns one condition per highly available VM that waits for its restart, unless its status is unknown. */
    public List<ClusterCondition> waitingRestarts() {
        return Vms.highlyAvailable(handle).stream()
                .filter(this::waitsForRestart)
                .limit(MAX_CONDITIONS)
                .map(vm -> new ClusterCondition(
                        "vm_restart_waiting",
                        "VM " + vm.name() + " has not restarted: "
                                + Stream.of(vm.detail(), ha(vm).detail())
                                        .filter(Objects::nonNull)
                                        .collect(Collectors.joining("; ")),
                        vm.id()))
                .toList();
    }

    private boolean waitsForRestart(Vm vm) {
        VmRestore restore = vm.restore();
        if (restore != null) {
            return restore.failover() && vm.status() == VmStatus.SCHEDULING;
        }
        VmLocation place = vm.place();
        return place != null
                && outages.containsKey(place.nodeId())
                && vm.isMeantToRun()
                && outage(vm).isEmpty();
    }

    /** Returns one condition per VM whose status is unknown. */
    public List<ClusterCondition> unavailable() {
        return outages.keySet().stream()
                .flatMap(nodeId -> on(nodeId).stream())
                .filter(vm -> outage(vm).isPresent())
                .limit(MAX_CONDITIONS)
                .map(vm -> new ClusterCondition(
                        "vm_unavailable", "VM " + vm.name() + ": " + status(vm).detail(), vm.id()))
                .toList();
    }

    private Optional<NodeOutage> outage(Vm vm) {
        VmLocation place = vm.place();
        return place == null || !REPORTED.contains(vm.status())
                ? Optional.empty()
                : Optional.ofNullable(outages.get(place.nodeId()));
    }

    private static String detail(Vm vm, NodeOutage outage) {
        return outage.kind() == NodeOutage.Kind.FENCED
                ? outage.describe() + ", so the VM is not running"
                : outage.describe() + "; the VM was last known to be "
                        + vm.status().word();
    }
}
