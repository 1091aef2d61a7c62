package dev.vt.control.network.overlay;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodeNetwork.Allowance;
import dev.vt.control.apps.app.Apps;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.NameHistory;
import dev.vt.control.cluster.config.section.NetworkSection;
import dev.vt.control.cluster.membership.Servers;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.compute.instance.EnvMembers;
import dev.vt.control.compute.vm.VmPlans;
import dev.vt.control.compute.vm.Vms;
import dev.vt.control.compute.vmnetwork.VmNetworks;
import dev.vt.control.fleet.edge.Edges;
import dev.vt.control.fleet.node.Node;
import dev.vt.control.fleet.node.NodeState.Admission;
import dev.vt.control.fleet.node.Nodes;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.iam.org.Orgs;
import dev.vt.control.network.egress.Egress;
import dev.vt.control.network.egress.Egresses;
import dev.vt.control.network.overlay.NetworkFacts.Host;
import dev.vt.control.network.policy.NetworkPolicies;
import dev.vt.control.network.route.Route;
import dev.vt.control.network.route.RouteDefinition;
import dev.vt.control.network.route.Routes;
import dev.vt.control.transport.machineapi.Sources;
import dev.vt.eventlog.StoredEvent;
import dev.vt.overlay.address.Ipv6Prefix;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Supplies each node's network configuration: reads the facts and runs {@link NetworkPlanner}. Thread-safe. */
public final class NodeNetworks implements Sources.Networks {
    private static final String NAT_LABEL = "nat";
    /** The network treats standalone VMs as the instances of one environment, named {@code <name>.vm}. */
    private static final NetworkFacts.Env VMS =
            new NetworkFacts.Env(NodeNetwork.Environment.VMS, VmPlans.DOMAIN, List.of(), Egress.INTERNET);

    private static final Set<String> AFFECT_ALL_NODES =
            Set.of("route", "config", "network_policy", "overlay_relay", "vm", "network");

    private final StateReader state;
    private final Clusters clusters;
    private final Servers servers;
    private final EnvMembers members;
    private final ProcessNames names;
    private final Supplier<NetworkSection> config;

    /** @param config read for each plan */
    public NodeNetworks(
            StateReader state,
            Clusters clusters,
            Servers servers,
            EnvMembers members,
            ProcessNames names,
            Supplier<NetworkSection> config) {
        this.state = state;
        this.clusters = clusters;
        this.servers = servers;
        this.members = members;
        this.names = names;
        this.config = config;
    }

    @Override
    public Optional<NodeNetwork> of(String nodeId) {
        String prefix = clusters.require().ipv6Prefix();
        List<String> serverHosts = servers.live().stream()
                .flatMap(server -> server.addresses().stream())
                .flatMap(addresses -> addresses.hosts().stream())
                .filter(NodeNetworks::isAddress)
                .toList();
        return NetworkPlanner.plan(
                nodeId, state.read(handle -> facts(handle, prefix, nodeId, serverHosts)), config.get());
    }

    @Override
    public AffectedNodes affected(StoredEvent event) {
        return switch (event.type()) {
            case "instance.allocated", "instance.status_changed", "instance.desired_state_changed" ->
                state.read(handle -> aroundInstance(handle, event.aggregate().id()));
            case "route.created", "route.verified", "route.deleted" ->
                state.read(handle -> aroundRoute(handle, event.aggregate().id()));
            case "node.state_changed",
                    "node.enrolled",
                    "node.labels_set",
                    "node.region_set",
                    "node.addresses_set",
                    "node.deleted",
                    "node.overlay_key_requested",
                    "node.overlay_key_activated",
                    "edge.enrolled",
                    "database.topology_changed",
                    "env.egress_set",
                    "env.deleted" -> new AffectedNodes(true, Set.of());
            case "org.updated", "app.updated", "env.updated" ->
                new AffectedNodes(event.payload().has("name"), Set.of());
            default ->
                new AffectedNodes(AFFECT_ALL_NODES.contains(event.aggregate().type()), Set.of());
        };
    }

    /** Includes the instance's own node, which may have nothing else of its environment. */
    private AffectedNodes aroundInstance(Handle handle, String instanceId) {
        Set<String> nodes = new TreeSet<>();
        members.locate(handle, instanceId).ifPresent(instance -> {
            nodes.add(instance.nodeId());
            nodes.addAll(nodesAround(handle, instance.envId()));
        });
        return new AffectedNodes(false, nodes);
    }

    /** Every node must find a routed VM. */
    private AffectedNodes aroundRoute(Handle handle, String routeId) {
        return Routes.envOfProcessRoute(handle, routeId)
                .map(envId -> new AffectedNodes(false, nodesAround(handle, envId)))
                .orElse(new AffectedNodes(true, Set.of()));
    }

    /** Returns the nodes with instances of the environment, or of one that a policy connects to it. */
    private Set<String> nodesAround(Handle handle, String envId) {
        Set<String> envs = new TreeSet<>(Set.of(envId));
        NetworkPolicies.around(handle, List.of(envId)).forEach(each -> {
            envs.add(each.fromEnvId());
            envs.add(each.toEnvId());
        });
        return members.nodesOf(handle, List.copyOf(envs));
    }

    private NetworkFacts facts(Handle handle, String prefix, String nodeId, List<String> serverHosts) {
        List<Vms.Member> machines = Vms.reachableFrom(handle, nodeId);
        List<Route> vmRoutes = Routes.toVms(handle);
        // The host of an edge has no VM of its own, but must find a routed VM that has left its address block.
        List<Vms.Member> located = machines.isEmpty() ? Vms.members(handle, Routes.vmIds(vmRoutes)) : machines;
        List<Host> nodes =
                Nodes.all(handle).stream().map(node -> host(node, located)).toList();
        List<NetworkFacts.Placed> vms = machines.stream()
                .map(vm -> new NetworkFacts.Placed(
                        vm.vmId(), VMS.envId(), vm.name(), vm.address(), vm.running(), List.of(), VMS.label()))
                .toList();
        List<String> local = members.envsOf(handle, nodeId);
        List<Allowance> allowances = NetworkPolicies.around(handle, local);
        List<String> envIds = Stream.concat(
                        local.stream(),
                        allowances.stream().flatMap(each -> Stream.of(each.fromEnvId(), each.toEnvId())))
                .distinct()
                .sorted()
                .toList();
        List<String> underlay = new ArrayList<>(serverHosts);
        nodes.forEach(node -> underlay.addAll(node.underlay()));
        underlay.addAll(edgeAddresses(handle));
        Map<String, Function<String, ProcessNames.Published>> renamed = names.of(handle, envIds);
        return new NetworkFacts(
                prefix,
                nodes,
                Stream.concat(environments(handle, envIds).stream(), vms.isEmpty() ? Stream.empty() : Stream.of(VMS))
                        .toList(),
                Stream.concat(
                                members.of(handle, envIds).stream()
                                        .map(each -> placed(each, renamed.get(each.envId()))),
                                vms.stream())
                        .toList(),
                Stream.concat(targets(handle, envIds).stream(), vmTargets(vmRoutes, machines))
                        .toList(),
                allowances,
                OverlayRelays.all(handle),
                underlay,
                VmNetworks.segments(
                        handle, nodeId, nodes.stream().collect(Collectors.toMap(Host::nodeId, Host::address))));
    }

    private static NetworkFacts.Placed placed(
            EnvMembers.Placed instance, @Nullable Function<String, ProcessNames.Published> rename) {
        ProcessNames.Published published = rename == null
                ? new ProcessNames.Published(instance.processType(), null)
                : rename.apply(instance.processType());
        return new NetworkFacts.Placed(
                instance.instanceId(),
                instance.envId(),
                published.name(),
                instance.address(),
                instance.ready(),
                instance.ports(),
                instance.searchLabel(),
                published.alias(),
                instance.aliases());
    }

    private static Host host(Node node, List<Vms.Member> machines) {
        List<String> guests = machines.stream()
                .filter(vm -> vm.nodeId().equals(node.id()))
                .map(Vms.Member::address)
                .filter(address -> !Ipv6Prefix.parse(node.addressBlock()).contains(Ipv6Prefix.parse(address)))
                .toList();
        return new Host(
                node.id(),
                node.overlayIpv6(),
                node.addressBlock(),
                node.state() == Admission.ACTIVE || node.state() == Admission.DRAINING,
                node.overlayKey(),
                node.underlay(),
                "true".equals(node.labels().get(NAT_LABEL)),
                guests,
                node.region());
    }

    private static List<NetworkFacts.Env> environments(Handle handle, List<String> envIds) {
        if (envIds.isEmpty()) {
            return List.of();
        }
        Map<String, Egress> egress = Egresses.of(handle, envIds);
        List<Env> envs = Envs.withIds(handle, envIds);
        Map<String, String> apps = Apps.namesById(
                handle,
                envs.stream()
                        .map(env -> Objects.requireNonNull(env.row().appId()))
                        .toList());
        Map<String, String> orgs = Orgs.namesById(
                handle,
                envs.stream()
                        .map(env -> Objects.requireNonNull(env.row().orgId()))
                        .toList());
        Map<String, List<String>> former = NameHistory.formerLabels(handle, envs);
        return envs.stream()
                .map(env -> new NetworkFacts.Env(
                        env.id(),
                        env.name() + "." + apps.get(env.row().appId()) + "."
                                + orgs.get(env.row().orgId()),
                        former.getOrDefault(env.id(), List.of()),
                        egress.getOrDefault(env.id(), Egress.INTERNET)))
                .toList();
    }

    private static List<NetworkFacts.Target> targets(Handle handle, List<String> envIds) {
        return envIds.isEmpty()
                ? List.of()
                : Routes.inEnvs(handle, envIds).stream()
                        .filter(route -> route.definition().target().vmId() == null)
                        .map(NodeNetworks::target)
                        .toList();
    }

    private static Stream<NetworkFacts.Target> vmTargets(List<Route> routes, List<Vms.Member> machines) {
        return routes.stream()
                .map(Route::definition)
                .flatMap(route -> machines.stream()
                        .filter(vm -> vm.vmId().equals(route.target().vmId()))
                        .map(vm -> new NetworkFacts.Target(
                                VMS.envId(),
                                vm.name(),
                                route.target().port(),
                                route.proxyProtocol().equals("v2"),
                                route.udp())));
    }

    private static NetworkFacts.Target target(Route route) {
        RouteDefinition definition = route.definition();
        return new NetworkFacts.Target(
                Objects.requireNonNull(route.row().envId()),
                definition.target().processType(),
                definition.target().port(),
                definition.proxyProtocol().equals("v2"),
                definition.udp());
    }

    private static List<String> edgeAddresses(Handle handle) {
        return Edges.all(handle).stream()
                .flatMap(edge -> edge.addresses().valueStream())
                .map(JsonNode::asText)
                .filter(NodeNetworks::isAddress)
                .toList();
    }

    private static boolean isAddress(String host) {
        return host.indexOf(':') >= 0 || host.matches("[0-9.]+");
    }
}
