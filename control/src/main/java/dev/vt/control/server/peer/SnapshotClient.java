package dev.vt.control.server.peer;

import com.google.protobuf.ByteString;
import dev.vt.api.proto.ServerPlaneGrpc;
import dev.vt.api.proto.ServerSnapshotChunk;
import dev.vt.api.proto.ServerSnapshotRequest;
import dev.vt.control.crypto.ca.ServerIdentity;
import dev.vt.eventlog.raft.SnapshotTransport;
import dev.vt.eventlog.store.SnapshotRequest;
import dev.vt.kernel.Json;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Fetches a snapshot from another server over gRPC, authenticated as a server. Used by the apply thread. */
public final class SnapshotClient implements SnapshotTransport {
    private final Supplier<ServerIdentity> identity;
    private final Function<String, Optional<URI>> addresses;
    private final Optional<URI> seed;

    /**
     * @param addresses returns the gRPC address for a server id, if this server's views have it
     * @param seed the server through which this one joined; used while the views are empty
     */
    public SnapshotClient(
            Supplier<ServerIdentity> identity, Function<String, Optional<URI>> addresses, Optional<URI> seed) {
        this.identity = identity;
        this.addresses = addresses;
        this.seed = seed;
    }

    @Override
    public InputStream fetch(String serverId, SnapshotRequest request) throws IOException {
        URI from = addresses
                .apply(serverId)
                .or(() -> seed)
                .orElseThrow(() -> new IOException("the address of server " + serverId + " is unknown"));
        ServerIdentity self = identity.get();
        ManagedChannel channel = ServerChannels.open(from, self);
        try {
            Iterator<ServerSnapshotChunk> chunks = ServerPlaneGrpc.newBlockingStub(channel)
                    .snapshot(ServerSnapshotRequest.newBuilder()
                            .setRequestJson(ByteString.copyFrom(Json.bytes(request.toJson())))
                            .build());
            return new ChunkStream<>(
                    channel,
                    chunks,
                    ServerSnapshotChunk::getData,
                    e -> new IOException(
                            "the snapshot transfer was interrupted: "
                                    + e.getStatus().getDescription(),
                            e));
        } catch (RuntimeException e) {
            channel.shutdownNow();
            throw e;
        }
    }
}
