package dev.vt.control.storage.orphan;

import dev.vt.api.node.NodeHoldings;
import dev.vt.api.node.PlannedPools;
import dev.vt.api.node.PlannedVm;
import dev.vt.control.fleet.recovery.Recoveries;
import dev.vt.control.storage.volume.RestoredVolumes;
import dev.vt.control.transport.machineapi.PlanOverrides;
import dev.vt.control.transport.machineapi.Sources;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The latest holdings of each node, in this server's memory, and the overrides that protect them in plans. Agents connect to every server,
 * so a new leader has the same reports as the old one. Thread-safe.
 */
final class NodeReports implements Sources.Recovery {
    /** The generation and run epoch of a deletion, which must replace whatever the node has. */
    private static final int NEWEST = Integer.MAX_VALUE;

    private final Recoveries recoveries;
    private final Orphans orphans;
    private final Map<String, NodeHoldings> reports = new ConcurrentHashMap<>();
    private final Map<String, Long> cursors = new ConcurrentHashMap<>();
    private final Set<String> oldAgents = ConcurrentHashMap.newKeySet();

    NodeReports(Recoveries recoveries, Orphans orphans) {
        this.recoveries = recoveries;
        this.orphans = orphans;
    }

    Optional<NodeHoldings> of(String nodeId) {
        return Optional.ofNullable(reports.get(nodeId));
    }

    boolean hasOldAgent(String nodeId) {
        return oldAgents.contains(nodeId);
    }

    /**
     * Returns the cursor of a withheld node that has applied a plan from an earlier restore with the same event ids. It would ignore the plans of
     * this log, and may have the addresses that this log allocates next.
     */
    Optional<Long> cursorIfAhead(String nodeId, Recoveries.Recovery recovery) {
        return Optional.ofNullable(cursors.get(nodeId)).filter(cursor -> cursor >= recovery.firstEventId());
    }

    @Override
    public void reportedCursor(String nodeId, long cursor) {
        cursors.put(nodeId, cursor);
    }

    @Override
    public Optional<PlanOverrides> overrides(String nodeId) {
        Optional<Recoveries.Recovery> recovery = recoveries.latest();
        if (recovery.isEmpty()) {
            return Optional.of(PlanOverrides.NONE);
        }
        if (withholds(nodeId)) {
            return Optional.empty();
        }
        List<Orphan> open = orphans.openOn(nodeId);
        return Optional.of(new PlanOverrides(
                recovery.get().generationOffset(),
                select(open, Orphan.Kind.INSTANCE, false)
                        .map(Orphan::resourceId)
                        .toList(),
                open.stream().map(Orphan::resourceId).collect(Collectors.toSet()),
                select(open, Orphan.Kind.VM, true)
                        .map(vm -> new PlannedVm(
                                vm.resourceId(),
                                NEWEST,
                                NEWEST,
                                PlannedVm.DesiredState.DELETED,
                                false,
                                30,
                                List.of(),
                                null,
                                null))
                        .toList(),
                select(open, Orphan.Kind.VOLUME, true)
                        .map(volume -> RestoredVolumes.deletion(
                                volume.resourceId(), NEWEST, Objects.requireNonNull(volume.pool()), volume.sizeBytes()))
                        .toList(),
                select(open, Orphan.Kind.DISK, true)
                        .map(disk ->
                                new PlannedPools.ObsoleteDisk(disk.resourceId(), Objects.requireNonNull(disk.pool())))
                        .toList(),
                select(open, Orphan.Kind.VM, false).findAny().isPresent()));
    }

    private static Stream<Orphan> select(List<Orphan> all, Orphan.Kind kind, boolean deleting) {
        return all.stream().filter(orphan -> orphan.kind() == kind && orphan.deleting() == deleting);
    }

    @Override
    public boolean withholds(String nodeId) {
        return recoveries.withholds(nodeId);
    }

    @Override
    public boolean wantsHoldings(String nodeId) {
        return recoveries
                .latest()
                .filter(recovery -> withholds(nodeId)
                        ? cursorIfAhead(nodeId, recovery).isEmpty()
                        : !orphans.openOn(nodeId).isEmpty())
                .isPresent();
    }

    @Override
    public void received(String nodeId, NodeHoldings holdings) {
        // The addresses end up in events, where one that the views cannot parse would halt the log.
        Stream.concat(
                        holdings.instances().stream().map(NodeHoldings.HeldInstance::address),
                        holdings.vms().stream()
                                .flatMap(vm -> Stream.ofNullable(vm.planned().spec()))
                                .map(spec -> spec.network().address()))
                .filter(address -> !(InetAddress.ofLiteral(address) instanceof Inet6Address))
                .findAny()
                .ifPresent(address -> {
                    throw new IllegalArgumentException("not an IPv6 address: " + address);
                });
        reports.put(nodeId, holdings);
        oldAgents.remove(nodeId);
    }

    @Override
    public void cannotReport(String nodeId) {
        oldAgents.add(nodeId);
    }
}
