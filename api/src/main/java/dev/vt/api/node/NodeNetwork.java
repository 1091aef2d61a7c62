package dev.vt.api.node;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The network part of a node's plan: peers, access rules and DNS names. Like the plan, it is a full snapshot. Every
 * list is sorted, so that equal networks give equal documents.
 *
 * @param subnet the first /64 of the cluster's prefix
 * @param address this node's own /128, without prefix length
 * @param block the /80 of this node's instances
 * @param settings the cluster's network settings
 * @param peers the other nodes of the mesh, sorted by node id
 * @param environments those with an instance on this node and those that an allowance names, sorted by id
 * @param routedPorts the ports of these environments' instances that routes target, sorted by address and port
 * @param allowances rules that let one environment's instances reach another's
 * @param underlay host addresses, which instances must never reach
 * @param key this node's key as the cluster has recorded it; absent if the node is not in the mesh
 * @param segments the user-defined networks that a VM of this node has joined, sorted by id
 * @param regions this node's region, then the others in order of preference; empty if this node has none. Servers sort the others
 *     by name, and the agent by distance
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record NodeNetwork(
        String subnet,
        String address,
        String block,
        Settings settings,
        List<Peer> peers,
        List<Environment> environments,
        List<RoutedPort> routedPorts,
        List<Allowance> allowances,
        List<String> underlay,
        @Nullable OwnKey key,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Segment> segments,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Region> regions) {
    /** Documents of older servers have no segments or regions. */
    @SuppressWarnings("NullAway")
    public NodeNetwork {
        peers = List.copyOf(peers);
        environments = List.copyOf(environments);
        routedPorts = List.copyOf(routedPorts);
        allowances = List.copyOf(allowances);
        underlay = List.copyOf(underlay);
        segments = segments == null ? List.of() : List.copyOf(segments);
        regions = regions == null ? List.of() : List.copyOf(regions);
    }

    /** Creates the network of a node without a region. */
    public NodeNetwork(
            String subnet,
            String address,
            String block,
            Settings settings,
            List<Peer> peers,
            List<Environment> environments,
            List<RoutedPort> routedPorts,
            List<Allowance> allowances,
            List<String> underlay,
            @Nullable OwnKey key,
            List<Segment> segments) {
        this(
                subnet,
                address,
                block,
                settings,
                peers,
                environments,
                routedPorts,
                allowances,
                underlay,
                key,
                segments,
                List.of());
    }

    /** Creates a network without key information or segments. */
    public NodeNetwork(
            String subnet,
            String address,
            String block,
            Settings settings,
            List<Peer> peers,
            List<Environment> environments,
            List<RoutedPort> routedPorts,
            List<Allowance> allowances,
            List<String> underlay) {
        this(subnet, address, block, settings, peers, environments, routedPorts, allowances, underlay, null, List.of());
    }

    public NodeNetwork withRegions(List<Region> ordered) {
        return new NodeNetwork(
                subnet,
                address,
                block,
                settings,
                peers,
                environments,
                routedPorts,
                allowances,
                underlay,
                key,
                segments,
                ordered);
    }

    /**
     * The nodes of one region.
     *
     * @param blocks the /80 of each node's instances
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Region(String name, List<String> nodeIds, List<String> blocks) {
        public Region {
            nodeIds = List.copyOf(nodeIds);
            blocks = List.copyOf(blocks);
        }
    }

    /**
     * The WireGuard key that a node should use.
     *
     * @param publicKey base64; valid from {@code switchAt}
     * @param generation the key's generation; 1 is the key from enrollment
     * @param wantedGeneration if greater than {@code generation}, the node must generate a new key and report its
     *     public key
     * @param switchAt an instant (RFC 3339); absent: the key is already valid
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record OwnKey(
            String publicKey,
            int generation,
            int wantedGeneration,
            @Nullable String switchAt) {}

    /**
     * The {@code network.*} keys of the cluster configuration that a node needs.
     *
     * @param wireguardPort a UDP port
     * @param mtu the MTU of inner packets, in bytes
     * @param echoEveryS seconds between echo requests to one peer
     * @param echoMissesDegraded missed echoes after which a peer is degraded
     * @param echoMissesDown missed echoes after which a peer is down
     * @param dnsTtlS the TTL of DNS answers
     * @param dnsNegativeTtlS the TTL of negative DNS answers
     * @param flowsPerInstance the limit of concurrently tracked flows
     * @param newFlowsPerSecond the rate limit for new flows of an instance
     * @param masquerade whether outbound traffic uses the node's address even if the instance's is routable; absent:
     *     false
     * @param mail whether instances may connect to port 25 outside the cluster; absent: false
     * @param allowedPrivateRanges the private prefixes of either family that instances may reach
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Settings(
            int wireguardPort,
            int mtu,
            int echoEveryS,
            int echoMissesDegraded,
            int echoMissesDown,
            int dnsTtlS,
            int dnsNegativeTtlS,
            int flowsPerInstance,
            int newFlowsPerSecond,
            @Nullable Boolean masquerade,
            @Nullable Boolean mail,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> allowedPrivateRanges) {
        /** Documents of older servers have no allowed ranges. */
        @SuppressWarnings("NullAway")
        public Settings {
            allowedPrivateRanges = allowedPrivateRanges == null ? List.of() : List.copyOf(allowedPrivateRanges);
        }

        /** Creates settings that block outbound mail and private ranges, and do not force masquerading. */
        public Settings(
                int wireguardPort,
                int mtu,
                int echoEveryS,
                int echoMissesDegraded,
                int echoMissesDown,
                int dnsTtlS,
                int dnsNegativeTtlS,
                int flowsPerInstance,
                int newFlowsPerSecond) {
            this(
                    wireguardPort,
                    mtu,
                    echoEveryS,
                    echoMissesDegraded,
                    echoMissesDown,
                    dnsTtlS,
                    dnsNegativeTtlS,
                    flowsPerInstance,
                    newFlowsPerSecond,
                    null,
                    null,
                    List.of());
        }
    }

    /**
     * Another node of the mesh.
     *
     * @param address its own /128, without prefix length
     * @param publicKey its WireGuard key, base64; valid from {@code switchAt}
     * @param keyGeneration increases with each rotation
     * @param endpoints {@code [address]:port} on the underlay, in the order to try
     * @param allowed the prefixes that are routed to it; empty while another node relays its traffic
     * @param keepaliveS seconds; 0: off
     * @param previousKey valid until {@code switchAt}; absent if its key was never rotated
     * @param switchAt an instant (RFC 3339)
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Peer(
            String nodeId,
            String address,
            String publicKey,
            int keyGeneration,
            List<String> endpoints,
            List<String> allowed,
            int keepaliveS,
            @Nullable String previousKey,
            @Nullable String switchAt) {
        public Peer {
            endpoints = List.copyOf(endpoints);
            allowed = List.copyOf(allowed);
        }

        /** Creates a peer that has no previous key. */
        public Peer(
                String nodeId,
                String address,
                String publicKey,
                int keyGeneration,
                List<String> endpoints,
                List<String> allowed,
                int keepaliveS) {
            this(nodeId, address, publicKey, keyGeneration, endpoints, allowed, keepaliveS, null, null);
        }
    }

    /**
     * An environment and all its instances in the cluster.
     *
     * @param label {@code <env>.<app>.<org>}: the suffix of its DNS names, before the zone
     * @param internal whether its instances may reach each other
     * @param egress whether its instances may reach destinations outside the cluster
     * @param egressTo the allowed outside destinations; absent: all
     * @param ipv4 whether outside IPv4 addresses are reachable; absent: false
     * @param formerLabels its labels before renames, which still resolve
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Environment(
            String envId,
            String label,
            boolean internal,
            boolean egress,
            @Nullable List<Destination> egressTo,
            @Nullable Boolean ipv4,
            List<Member> members,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<String> formerLabels) {
        /** The id of the environment that holds all standalone VMs, each as a process of its own. */
        public static final String VMS = "vms";

        public Environment {
            egressTo = egressTo == null ? null : List.copyOf(egressTo);
            members = List.copyOf(members);
            formerLabels = List.copyOf(formerLabels);
        }

        /** Creates an environment that was never renamed. */
        public Environment(
                String envId,
                String label,
                boolean internal,
                boolean egress,
                @Nullable List<Destination> egressTo,
                @Nullable Boolean ipv4,
                List<Member> members) {
            this(envId, label, internal, egress, egressTo, ipv4, members, List.of());
        }

        /** Creates an environment whose egress is either all of IPv6 or nothing. */
        public Environment(String envId, String label, boolean internal, boolean egress, List<Member> members) {
            this(envId, label, internal, egress, null, null, members);
        }
    }

    /**
     * An allowed destination outside the cluster.
     *
     * @param cidr an IPv6 prefix; IPv4 is in {@code 64:ff9b::/96}
     * @param port applies to both TCP and UDP
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Destination(String cidr, int port) {}

    /**
     * An instance of an environment.
     *
     * @param ready whether the process's DNS name resolves to it
     * @param ports the ports that its process type declares, ascending
     * @param searchLabel the label in its DNS search domain; absent if that is the environment's current one
     * @param alias a second name for it
     * @param otherNames further names of its process
     */
    @JsonNaming(SnakeCaseStrategy.class)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Member(
            String instanceId,
            String process,
            String address,
            boolean ready,
            List<Integer> ports,
            @Nullable String searchLabel,
            @Nullable Alias alias,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<String> otherNames) {
        /** Creates a member whose process has one name. */
        public Member(
                String instanceId,
                String process,
                String address,
                boolean ready,
                List<Integer> ports,
                @Nullable String searchLabel,
                @Nullable Alias alias) {
            this(instanceId, process, address, ready, ports, searchLabel, alias, List.of());
        }

        /** Creates a member without an alias. */
        public Member(
                String instanceId,
                String process,
                String address,
                boolean ready,
                List<Integer> ports,
                @Nullable String searchLabel) {
            this(instanceId, process, address, ready, ports, searchLabel, null);
        }

        /** Creates a member whose search domain is current. */
        public Member(String instanceId, String process, String address, boolean ready, List<Integer> ports) {
            this(instanceId, process, address, ready, ports, null);
        }

        public Member {
            otherNames = List.copyOf(otherNames);
            ports = List.copyOf(ports);
        }
    }

    /** A name with its own virtual address, like that of a process. TCP connections to its {@code port} reach {@code targetPort} of one instance. */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Alias(String name, int port, int targetPort) {}

    /**
     * An instance's port that a route targets.
     *
     * @param proxied whether the route sends PROXY protocol v2, in which case only edges may connect
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record RoutedPort(
            String address,
            int port,
            boolean proxied,

            @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
            boolean udp) {
        /** A TCP port. */
        public RoutedPort(String address, int port, boolean proxied) {
            this(address, port, proxied, false);
        }
    }

    /** Allows the instances of one environment to connect to a TCP port of another's. */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Allowance(String fromEnvId, String toEnvId, int port) {}

    /**
     * A layer-2 segment.
     *
     * @param vni the network identifier that separates its frames from those of other segments; 0 if it is local to the
     *     node
     * @param mtu the MTU of its interfaces, in bytes
     * @param stations its VMs on other nodes, sorted by MAC; a VM that is not listed is unreachable
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Segment(String networkId, int vni, int mtu, List<Station> stations) {
        public Segment {
            stations = List.copyOf(stations);
        }

        /** Creates a segment that is local to the node. */
        public static Segment ofOneNode(String networkId, int mtu) {
            return new Segment(networkId, 0, mtu, List.of());
        }

        /** Whether frames go to other nodes. */
        public boolean spansNodes() {
            return vni > 0;
        }
    }

    /**
     * A VM of a segment on another node.
     *
     * @param nodeAddress the overlay address of its node
     * @param addresses IPv6 and IPv4, without prefix length
     */
    @JsonNaming(SnakeCaseStrategy.class)
    public record Station(String mac, String nodeAddress, List<String> addresses) {
        public Station {
            addresses = List.copyOf(addresses);
        }
    }
}
