package dev.vt.eventlog.raft.peer;

import java.net.InetSocketAddress;
import java.time.Duration;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/**
 * The RPC type that Ratis is configured with. Ratis instantiates it by class name, so its settings are passed as
 * parameters.
 */
public final class PeerRpcType implements RpcType {
    private static final String ADDRESS = "vt.address";
    private static final String KEYS = "vt.keys";
    private static final String TRUST = "vt.trust";
    private static final String HEARTBEAT = "vt.heartbeat";

    /** For Ratis, by reflection. */
    public PeerRpcType() {}

    /** @param address to listen on */
    public static void listen(Parameters parameters, InetSocketAddress address) {
        parameters.put(ADDRESS, address, InetSocketAddress.class);
    }

    /** @param interval the longest time for which a leader sends nothing to a follower */
    public static void heartbeat(Parameters parameters, Duration interval) {
        parameters.put(HEARTBEAT, interval, Duration.class);
    }

    /** Enables TLS for both incoming and outgoing connections. */
    public static void secure(Parameters parameters, X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
        parameters.put(KEYS, keys, X509ExtendedKeyManager.class);
        parameters.put(TRUST, trust, X509ExtendedTrustManager.class);
    }

    @Override
    public String name() {
        return PeerRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        X509ExtendedTrustManager trust = parameters.get(TRUST, X509ExtendedTrustManager.class);
        return new Factory(
                this,
                parameters.getNonNull(ADDRESS, InetSocketAddress.class),
                parameters.getNonNull(HEARTBEAT, Duration.class),
                trust == null
                        ? PeerSockets.plain()
                        : PeerSockets.tls(parameters.getNonNull(KEYS, X509ExtendedKeyManager.class), trust),
                new DuplicateAppenders());
    }

    private record Factory(
            RpcType type,
            InetSocketAddress address,
            Duration heartbeat,
            PeerSockets sockets,
            DuplicateAppenders duplicates)
            implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return type;
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new PeerRpc(type, sockets, address, server);
        }

        @Override
        public LogAppender newLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            duplicates.dropEarlier(state, follower.getId());
            return new PeerAppender(server, state, follower, heartbeat);
        }
    }
}
