package dev.vt.control.fleet.doctor;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the single points of failure. They can be a deliberate choice, so they are warnings and raise no alert. Pure. */
final class RedundancyChecks {
    private static final String NAME = "redundancy";
    private static final int MAX_WORKLOADS = 20;

    /**
     * The machines that work now.
     *
     * @param servers the names of the reachable voters; in direct mode, of all servers
     * @param quorum how many of those the control plane needs
     * @param edges the names of the connected, active edges
     * @param nodes the names of the online nodes, by id
     * @param machineByAddress the names of all servers and edges
     * @param dns the addresses of the public names that could be resolved
     */
    record Facts(
            List<String> servers,
            int quorum,
            List<String> edges,
            Map<String, String> nodes,
            List<SingleNodeWorkload> workloads,
            Map<InetAddress, String> machineByAddress,
            Map<String, List<InetAddress>> dns) {}

    private RedundancyChecks() {}

    static List<Check> of(Facts facts) {
        List<Check> found = new ArrayList<>();
        if (facts.servers().size() <= facts.quorum()) {
            found.add(Check.warn(
                    NAME,
                    "the API and the console stop if server " + String.join(" or ", facts.servers()) + " fails",
                    facts.quorum() == 1
                            ? "sudo vt setup --add-servers 2"
                            : "start the missing server, or add one: sudo vt setup --add-servers 1"));
        }
        if (facts.edges().size() < 2) {
            found.add(Check.warn(
                    NAME,
                    facts.edges().isEmpty()
                            ? "no edge is connected"
                            : "all routes stop if edge " + facts.edges().getFirst() + " fails",
                    "add an edge: vt nodes tokens create --kind edge"));
        }
        if (facts.nodes().size() == 1) {
            found.add(Check.warn(
                    NAME,
                    "all instances stop if node "
                            + facts.nodes().values().iterator().next() + " fails",
                    "add a node: vt nodes tokens create"));
        } else {
            found.addAll(workloads(facts));
        }
        new TreeMap<>(facts.dns())
                .forEach((name, addresses) -> onlyMachine(addresses, facts)
                        .ifPresent(machine -> found.add(Check.warn(
                                NAME,
                                name + " resolves only to machine " + machine,
                                "add a DNS record for each machine, or point the name at a floating address"))));
        return found.isEmpty()
                ? List.of(
                        Check.ok(NAME, "the API, the routes and the running processes each have more than one machine"))
                : found;
    }

    private static List<Check> workloads(Facts facts) {
        List<Check> all = facts.workloads().stream()
                .filter(each -> facts.nodes().containsKey(each.nodeId()))
                .map(each -> Check.warn(
                        NAME,
                        each.description() + " runs only on node "
                                + facts.nodes().get(each.nodeId()),
                        each.fix()))
                .toList();
        if (all.size() <= MAX_WORKLOADS) {
            return all;
        }
        Check rest = Check.warn(
                NAME,
                (all.size() - MAX_WORKLOADS) + " more processes or databases run on only one node",
                "correct those above, and check again");
        return Stream.concat(all.stream().limit(MAX_WORKLOADS), Stream.of(rest)).toList();
    }

    /** An address of no machine may be a floating address or a load balancer. */
    private static Optional<String> onlyMachine(List<InetAddress> addresses, Facts facts) {
        List<Optional<String>> machines = addresses.stream()
                .map(address -> Optional.ofNullable(facts.machineByAddress().get(address)))
                .distinct()
                .toList();
        return machines.size() == 1 ? machines.getFirst() : Optional.empty();
    }
}
