package dev.vt.control.fleet.gossip;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.MemberAddress;
import dev.vt.api.proto.Membership;
import dev.vt.api.proto.ServerList;
import dev.vt.control.cluster.config.section.DetectionSection;
import dev.vt.gossip.Addresses;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Supplier;

/** Builds the messages that tell agents and edges about the servers, and agents about the gossip pool. Thread-safe. */
final class MembershipNotices {
    private static final int MAX_NODE_SEEDS = 8;

    private final String serverId;
    private final Rosters rosters;
    private final ServerGossip gossip;
    private final Supplier<DetectionSection> config;

    MembershipNotices(String serverId, Rosters rosters, ServerGossip gossip, Supplier<DetectionSection> config) {
        this.serverId = serverId;
        this.rosters = rosters;
        this.gossip = gossip;
        this.config = config;
    }

    Membership of(String nodeId) {
        Roster roster = rosters.get();
        Membership.Builder notice = Membership.newBuilder()
                .setServerId(serverId)
                .addAllServers(servers(roster))
                .setHeartbeatSeconds(
                        Math.toIntExact(config.get().heartbeatEvery().toSeconds()));
        KeyRing ring = roster.ring();
        InetAddress address = roster.nodes().get(nodeId);
        if (ring == null || address == null || !gossip.isStarted()) {
            return notice.build();
        }
        notice.setAdvertisedAddress(address.getHostAddress())
                .setGossipKeyRevision(ring.revision())
                .setGossipPoolSize(roster.size())
                .setSpansRegions(roster.spansRegions());
        ring.keys().forEach(key -> notice.addGossipKeys(ByteString.copyFrom(key.encoded())));
        gossip.member().address().ifPresent(own -> notice.addGossipSeeds(member(serverId, Addresses.text(own))));
        gossip.nodeSeeds(roster).stream()
                .filter(seed -> !seed.id().equals(nodeId))
                .limit(MAX_NODE_SEEDS)
                .forEach(seed -> notice.addGossipSeeds(member(seed.id(), Addresses.text(seed.address()))));
        return notice.build();
    }

    ServerList servers() {
        return ServerList.newBuilder()
                .setServerId(serverId)
                .addAllServers(servers(rosters.get()))
                .build();
    }

    private static List<MemberAddress> servers(Roster roster) {
        return roster.servers().stream()
                .flatMap(server -> server.addresses().stream()
                        .map(addresses -> member(server.id(), addresses.grpc().getAuthority())))
                .toList();
    }

    private static MemberAddress member(String id, String address) {
        return MemberAddress.newBuilder().setId(id).setAddress(address).build();
    }
}
