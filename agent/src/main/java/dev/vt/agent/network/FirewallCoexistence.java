package dev.vt.agent.network;

import dev.vt.agent.plan.NodeConditions;
import dev.vt.api.node.NodeNetwork;
import dev.vt.kernel.HostFirewalls;
import dev.vt.overlay.filter.FilterScope;
import dev.vt.overlay.filter.IptablesExemption;
import dev.vt.overlay.segment.Segments;
import dev.vt.runtime.host.HostCommand.CommandException;
import dev.vt.runtime.host.NetworkNamespace;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets instance traffic pass the host's iptables firewall, and reports any other firewall that drops it as a node
 * condition. Runs under the lock of {@link HostNetwork}.
 */
final class FirewallCoexistence {
    private static final Logger log = LoggerFactory.getLogger(FirewallCoexistence.class);
    private static final String CONDITION = "firewall_conflict";

    private final String nodeId;
    private final NodeConditions conditions;
    private final IptablesExemption exemption;
    private @Nullable List<String> applied;
    private String reported = "";

    FirewallCoexistence(String nodeId, NodeConditions conditions) {
        this.nodeId = nodeId;
        this.conditions = conditions;
        this.exemption = new IptablesExemption(NetworkNamespace.OWN, FilterScope.of(nodeId));
    }

    /** Does nothing unless the VM networks have changed, so that it does not delay deploys. */
    void apply(NodeNetwork network) {
        List<String> bridges = network.segments().stream()
                .map(segment -> Segments.bridge(nodeId, segment.networkId()))
                .toList();
        if (!bridges.equals(applied)) {
            applied = bridges;
            repair();
        }
    }

    /** Inspects the firewall, which other programs may have changed. Returns the variants of iptables whose rules were restored. */
    List<String> repair() {
        List<String> changed = List.of();
        if (applied == null) {
            return changed;
        }
        try {
            changed = exemption.apply(applied);
            report(HostFirewalls.conflicts(argv -> NetworkNamespace.OWN.run(argv, "")).stream()
                    .map(conflict -> conflict.cause() + "; fix: " + conflict.fix())
                    .collect(Collectors.joining("\n")));
        } catch (CommandException e) {
            report("the host's firewall could not be checked or changed and may drop instance traffic: "
                    + e.getMessage());
        }
        return changed;
    }

    private void report(String problem) {
        if (problem.isEmpty()) {
            conditions.clear(CONDITION);
        } else {
            conditions.set(CONDITION, problem);
            if (!problem.equals(reported)) {
                log.error("host firewall conflict detail={}", problem);
            }
        }
        reported = problem;
    }
}
