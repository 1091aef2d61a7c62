package dev.vt.control.server.peer;

import dev.vt.api.proto.ServerBlob;
import dev.vt.api.proto.ServerBlobChunk;
import dev.vt.api.proto.ServerFindBlobsRequest;
import dev.vt.api.proto.ServerFindBlobsResponse;
import dev.vt.api.proto.ServerKeepBlobsRequest;
import dev.vt.api.proto.ServerPlaneGrpc;
import dev.vt.api.proto.ServerReadBlobRequest;
import dev.vt.control.cluster.blob.BlobAbsentException;
import dev.vt.control.cluster.blob.BlobTransport;
import dev.vt.control.cluster.membership.ServerAddresses;
import dev.vt.control.cluster.membership.Servers.Server;
import dev.vt.control.crypto.ca.ServerIdentity;
import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobRef;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Replicates blobs with other servers over gRPC, authenticated as a server. Opens one connection per call. Thread-safe.
 */
public final class BlobClient implements BlobTransport {
    private static final Duration FIND_TIMEOUT = Duration.ofSeconds(5);

    private final Supplier<ServerIdentity> identity;

    public BlobClient(Supplier<ServerIdentity> identity) {
        this.identity = identity;
    }

    @Override
    public Map<OciDigest, Long> find(Server server, String repository, Collection<OciDigest> digests)
            throws IOException {
        ManagedChannel channel = open(server);
        try {
            ServerFindBlobsRequest.Builder request =
                    ServerFindBlobsRequest.newBuilder().setRepository(repository);
            digests.forEach(digest -> request.addDigests(digest.toString()));
            ServerFindBlobsResponse answer = stub(channel, FIND_TIMEOUT).findBlobs(request.build());
            Map<OciDigest, Long> found = new HashMap<>();
            for (ServerBlob blob : answer.getFoundList()) {
                if (OciDigest.isValid(blob.getDigest())) {
                    found.put(OciDigest.parse(blob.getDigest()), blob.getSizeBytes());
                }
            }
            return found;
        } catch (StatusRuntimeException e) {
            throw failure("did not list its blobs", server, e);
        } finally {
            channel.shutdownNow();
        }
    }

    @Override
    public void keep(Server server, List<BlobRef> blobs, Duration limit) throws IOException {
        ManagedChannel channel = open(server);
        try {
            ServerKeepBlobsRequest.Builder request = ServerKeepBlobsRequest.newBuilder();
            blobs.forEach(blob -> request.addBlobs(
                    ServerBlob.newBuilder().setDigest(blob.digest().toString()).setSizeBytes(blob.size())));
            stub(channel, limit).keepBlobs(request.build());
        } catch (StatusRuntimeException e) {
            throw failure("has not stored the blobs", server, e);
        } finally {
            channel.shutdownNow();
        }
    }

    @Override
    public InputStream read(Server server, OciDigest digest, long offset, Duration limit) throws IOException {
        ManagedChannel channel = open(server);
        try {
            return new ChunkStream<>(
                    channel,
                    stub(channel, limit)
                            .readBlob(ServerReadBlobRequest.newBuilder()
                                    .setDigest(digest.toString())
                                    .setOffset(offset)
                                    .build()),
                    ServerBlobChunk::getData,
                    BlobClient::broken);
        } catch (RuntimeException e) {
            channel.shutdownNow();
            throw e;
        }
    }

    private ManagedChannel open(Server server) throws IOException {
        URI address = server.addresses()
                .map(ServerAddresses::grpc)
                .orElseThrow(() -> new IOException("the address of server " + server.id() + " is unknown"));
        return ServerChannels.open(address, identity.get());
    }

    private static ServerPlaneGrpc.ServerPlaneBlockingStub stub(ManagedChannel channel, Duration limit) {
        return ServerPlaneGrpc.newBlockingStub(channel).withDeadlineAfter(limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static IOException failure(String what, Server server, StatusRuntimeException e) {
        return new IOException("server " + server.id() + " " + what + ": " + e.getStatus(), e);
    }

    private static IOException broken(StatusRuntimeException e) {
        return e.getStatus().getCode() == Status.Code.NOT_FOUND
                ? new BlobAbsentException("the server does not have the blob")
                : new IOException("the blob transfer was interrupted: " + e.getStatus(), e);
    }
}
