package dev.vt.distribution.setup;

import dev.vt.distribution.setup.Listener.Protocol;
import dev.vt.identity.ServerAddress;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A port that a role listens on.
 *
 * @param purpose what needs it, such as {@code the edge's HTTPS}
 * @param required false if the role works without it, so that a conflict is only a warning
 */
record Port(Protocol protocol, InetAddress address, int number, String purpose, boolean required) {
    static final InetAddress ALL_ADDRESSES = InetAddress.ofLiteral("::");
    /** The default of {@code edge.http_port}. */
    static final int HTTP = 80;
    /** The default of {@code network.wireguard_port}. */
    static final int WIREGUARD = 51820;

    private static final int HTTPS = 443;
    private static final int DNS = 53;
    private static final int HEALTH_PROBE = 7410;
    private static final List<Integer> GOSSIP = List.of(7403, 7404);
    /** Stands for the resolver's address in the overlay, which only a listener on all IPv6 addresses can block. */
    private static final InetAddress RESOLVER = InetAddress.ofLiteral("fd00:0:0:1::53");

    static List<Port> ofServer(RoleSettings server) {
        List<Port> ports = new ArrayList<>(gossip());
        configured(server, "listen", "the API").ifPresent(ports::add);
        configured(server, "grpc_listen", "the gRPC API").ifPresent(ports::add);
        configured(server, "raft_listen", "Raft").ifPresent(ports::add);
        return ports;
    }

    static List<Port> ofAgent(RoleSettings agent) {
        List<Port> ports = new ArrayList<>(gossip());
        ports.add(new Port(
                Protocol.TCP, ALL_ADDRESSES, HEALTH_PROBE, "the health probe, which then uses a random port", false));
        for (Protocol protocol : Protocol.values()) {
            ports.add(new Port(protocol, RESOLVER, DNS, "the DNS of instances", true));
        }
        configured(agent, "metrics_listen", "the agent's metrics").ifPresent(ports::add);
        return ports;
    }

    static List<Port> ofEdge(RoleSettings edge) {
        List<Port> ports = new ArrayList<>(onEdgeAddresses(edge, HTTPS, "the edge's HTTPS"));
        configured(edge, "admin_listen", "the edge's status").ifPresent(ports::add);
        return ports;
    }

    static List<Port> http(RoleSettings edge, int number) {
        return onEdgeAddresses(edge, number, "the edge's HTTP");
    }

    /** @param required false while the cluster has one node */
    static Port wireguard(int number, boolean required) {
        return new Port(Protocol.UDP, ALL_ADDRESSES, number, "WireGuard between nodes", required);
    }

    /** An edge with an IPv6 address serves HTTP routes on all IPv4 addresses too. */
    static List<Port> onEdgeAddresses(RoleSettings edge, int number, String purpose) {
        InetAddress address = edge.string("listen_address").map(Port::literal).orElse(ALL_ADDRESSES);
        Port own = new Port(Protocol.TCP, address, number, purpose, true);
        if (!(address instanceof Inet6Address) || address.isAnyLocalAddress()) {
            return List.of(own);
        }
        InetAddress ipv4 = InetAddress.ofLiteral(address.isLoopbackAddress() ? "127.0.0.1" : "0.0.0.0");
        return List.of(own, new Port(Protocol.TCP, ipv4, number, purpose, true));
    }

    private static List<Port> gossip() {
        return GOSSIP.stream()
                .map(number -> new Port(
                        Protocol.UDP, ALL_ADDRESSES, number, "gossip, which may then use a random port", false))
                .toList();
    }

    /** Empty also for port 0, and for a value that the role will reject with its own message. */
    private static Optional<Port> configured(RoleSettings settings, String key, String purpose) {
        try {
            return settings.string(key)
                    .map(ServerAddress::parse)
                    .map(listen -> new Port(Protocol.TCP, literal(listen.host()), listen.port(), purpose, true));
        } catch (IllegalArgumentException noFixedPort) {
            return Optional.empty();
        }
    }

    /** A host name could be any address. */
    private static InetAddress literal(String host) {
        try {
            return InetAddress.ofLiteral(host);
        } catch (IllegalArgumentException name) {
            return ALL_ADDRESSES;
        }
    }

    /** For example {@code 80/tcp}. */
    String label() {
        return number + "/" + protocol.word();
    }
}
