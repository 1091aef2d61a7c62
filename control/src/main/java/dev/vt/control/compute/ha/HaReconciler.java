package dev.vt.control.compute.ha;

import dev.vt.control.cluster.config.section.HaSection;
import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.compute.ha.FailoverDecider.Facts;
import dev.vt.control.compute.vm.Vm;
import dev.vt.control.compute.vm.VmRestores;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vm.state.RestorePoint;
import dev.vt.control.fleet.lease.LeaseRenewals;
import dev.vt.control.fleet.lease.Leases;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeOutage;
import dev.vt.control.fleet.node.NodeState;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations.Outcome;
import dev.vt.kernel.lease.Fencing;
import dev.vt.kernel.lease.LeaseChange;
import dev.vt.kernel.lease.LeasePlanner.Holder;
import dev.vt.kernel.lease.LeasePlanner.Peer;
import dev.vt.kernel.lease.LeaseRecord;
import dev.vt.kernel.lease.LeaseSettings;
import dev.vt.kernel.lease.LeaseTerms;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the leases of nodes, and restarts the highly available VMs of fenced nodes, oldest first. Runs on the leader,
 * on its reconciler thread only.
 */
public final class HaReconciler implements Feature, Reconciler {
    private static final Logger log = LoggerFactory.getLogger(HaReconciler.class);
    private static final Duration PERIOD = Duration.ofMillis(400);
    private static final Duration IDLE_PERIOD = Duration.ofSeconds(5);
    /** Nodes renew once a second, so a shorter window would suspend healthy nodes. */
    private static final long MIN_ACK_WINDOW_MS = 2000;

    private final ServerContext context;
    private final LeaseRenewals renewals;
    private final Vms vms;
    private final VmRestores restores;
    private final HaStatuses statuses;
    private final FenceHook hook;
    private final Supplier<HaSection> config;
    private final ServerMetrics metrics;
    private volatile boolean idle;

    public HaReconciler(
            ServerContext context,
            LeaseRenewals renewals,
            Vms vms,
            VmRestores restores,
            HaStatuses statuses,
            FenceHook hook,
            Supplier<HaSection> config,
            ServerMetrics metrics) {
        this.context = context;
        this.renewals = renewals;
        this.vms = vms;
        this.restores = restores;
        this.statuses = statuses;
        this.hook = hook;
        this.config = config;
        this.metrics = metrics;
    }

    @Override
    public String name() {
        return "high-availability";
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(this);
    }

    @Override
    public Duration period() {
        return idle ? IDLE_PERIOD : PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals("vm.ha_set") || eventType.equals("lease.suspended");
    }

    @Override
    public ReconcileReport reconcile() {
        Map<String, List<Vm>> byNode = context.state().read(Vms::highlyAvailable).stream()
                .collect(Collectors.groupingBy(
                        vm -> vm.place() == null ? "" : vm.place().nodeId()));
        Map<String, LeaseRecord> leases = renewals.refresh();
        idle = byNode.isEmpty()
                && leases.values().stream().allMatch(lease -> lease.isIdle() && lease.offered() == null);
        if (idle) {
            return ReconcileReport.NOTHING;
        }
        List<Node> nodes = context.state().read(Nodes::all);
        // Witnesses come from the holder's own region, so that a region which is cut off keeps its VMs running.
        Map<String, List<Peer>> peers = nodes.stream()
                .collect(Collectors.groupingBy(
                        Node::region, Collectors.mapping(HaReconciler::peer, Collectors.toList())));
        List<Outcome> outcomes = new ArrayList<>();
        for (Node node : nodes) {
            List<Vm> own = byNode.getOrDefault(node.id(), List.of());
            if (!own.isEmpty() || leases.containsKey(node.id())) {
                changeLease(
                                node,
                                leases.getOrDefault(node.id(), LeaseRecord.NONE),
                                own,
                                peers.getOrDefault(node.region(), List.of()))
                        .ifPresent(outcomes::add);
            }
            if (NodeOutage.of(node).isPresent()) {
                own.forEach(vm -> outcomes.add(failOver(node, vm.id())));
            }
        }
        return ReconcileReport.of(leases.size(), outcomes);
    }

    private static Peer peer(Node node) {
        Optional<NodeOutage> outage = NodeOutage.of(node);
        return new Peer(
                new LeaseTerms.Witness(node.id(), node.overlayIpv6()),
                outage.isEmpty() && node.state() != NodeState.Admission.ENROLLED,
                outage.filter(known -> known.kind() != NodeOutage.Kind.SUSPECT).isPresent());
    }

    /** If the lease or the node has changed since it was read, the change is refused and the next run decides again. */
    private Optional<Outcome> changeLease(Node node, LeaseRecord lease, List<Vm> own, List<Peer> peers) {
        Holder holder = new Holder(
                node.id(),
                NodeOutage.of(node).isEmpty(),
                node.fenced(),
                hook.hasPoweredOff(node.id(), lease.suspension()),
                own.stream().collect(Collectors.toMap(Vm::id, vm -> Objects.requireNonNull(vm.haFencing()))));
        return renewals.plan(settings(), peers, holder, lease).map(change -> {
            Outcome outcome = context.system().asSystem("ha", draft -> {
                draft.expect(node.key(), node.row().resourceVersion());
                Leases.change(draft, node.id(), lease, change);
            });
            if (outcome instanceof Outcome.Applied) {
                log.info("lease changed node={} name={} change={}", node.id(), node.name(), change);
                if (change instanceof LeaseChange.Fenced(Fencing by)) {
                    metrics.count(Families.NODE_FENCES, by.word());
                }
            }
            return outcome;
        });
    }

    private LeaseSettings settings() {
        HaSection ha = config.get();
        return new LeaseSettings(
                ha.guardKillAfter().toMillis(),
                Math.max(MIN_ACK_WINDOW_MS, ha.guardAckWindow().toMillis()),
                ha.selfFenceAfter().toMillis(),
                ha.agentRestartGrace().toMillis());
    }

    private Outcome failOver(Node node, String vmId) {
        AtomicReference<@Nullable RestorePoint> restored = new AtomicReference<>();
        Outcome outcome = context.system()
                .asSystem(
                        "ha",
                        draft -> vms.find(vmId)
                                .filter(vm -> vm.place() != null
                                        && vm.place().nodeId().equals(node.id()))
                                .ifPresent(vm -> restored.set(failOver(draft, node, vm))));
        RestorePoint from = restored.get();
        if (outcome instanceof Outcome.Applied && from != null) {
            metrics.count(Families.VM_FAILOVERS);
            log.warn(
                    "restarting vm on another node vm={} left={} backup={} data_time={}",
                    vmId,
                    node.name(),
                    from.backupId(),
                    from.dataTime());
        }
        return outcome;
    }

    /** Returns the backup from which the draft restarts the VM; null if it does not. */
    private @Nullable RestorePoint failOver(Draft draft, Node node, Vm vm) {
        Fencing fencing = vm.haFencing();
        if (fencing == null) {
            return null;
        }
        Facts facts = context.state()
                .read(handle ->
                        statuses.facts(handle, vm, fencing, NodeOutage.of(node).orElse(null)));
        return switch (FailoverDecider.decide(facts).action()) {
            case NONE -> null;
            case POWER_OFF -> {
                hook.powerOff(node, facts.lease().suspension(), config.get().deviceWithin());
                yield null;
            }
            case PLACE_AGAIN -> {
                RestorePoint from = Objects.requireNonNull(vm.restore()).from();
                yield restores.failOver(draft, vm, from) ? from : null;
            }
            case RESTART -> {
                RestorePoint from = vms.latestBackup(vm.id()).orElse(null);
                if (from == null || !restores.failOver(draft, vm, from)) {
                    yield null;
                }
                Leases.change(draft, node.id(), facts.lease(), new LeaseChange.VmMoved(vm.id(), vm.runEpoch()));
                yield from;
            }
        };
    }
}
