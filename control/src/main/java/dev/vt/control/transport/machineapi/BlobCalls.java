package dev.vt.control.transport.machineapi;

import dev.vt.api.proto.ServerBlob;
import dev.vt.api.proto.ServerBlobChunk;
import dev.vt.api.proto.ServerFindBlobsRequest;
import dev.vt.api.proto.ServerFindBlobsResponse;
import dev.vt.api.proto.ServerKeepBlobsRequest;
import dev.vt.api.proto.ServerKeepBlobsResponse;
import dev.vt.api.proto.ServerReadBlobRequest;
import dev.vt.control.cluster.blob.BlobAbsentException;
import dev.vt.control.cluster.blob.BlobServer;
import dev.vt.images.ImageReference;
import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobRef;
import dev.vt.images.registry.RegistryCatalog;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The blob methods of the {@code ServerPlane} service, which delegate to {@link BlobServer}. Calls block. */
final class BlobCalls {
    private static final Logger log = LoggerFactory.getLogger(BlobCalls.class);
    private static final int MAX_CONCURRENT_READS = 32;
    private static final int MAX_CONCURRENT_KEEPS = 256;
    private static final Duration MAX_KEEP = Duration.ofMinutes(30);
    /** The blobs of one manifest, plus the manifest itself. */
    private static final int MAX_BLOBS = RegistryCatalog.MAX_BLOBS + 1;

    private final BlobServer shelf;
    private final Semaphore reads = new Semaphore(MAX_CONCURRENT_READS);
    private final Semaphore keeps = new Semaphore(MAX_CONCURRENT_KEEPS);

    BlobCalls(BlobServer shelf) {
        this.shelf = shelf;
    }

    void find(ServerFindBlobsRequest request, StreamObserver<ServerFindBlobsResponse> out) {
        try {
            String repository = request.getRepository();
            if (!repository.isEmpty() && !ImageReference.isPath(repository)) {
                throw new IllegalArgumentException("invalid repository name");
            }
            ServerFindBlobsResponse.Builder answer = ServerFindBlobsResponse.newBuilder();
            shelf.find(
                            repository,
                            bounded(request.getDigestsList()).stream()
                                    .map(OciDigest::parse)
                                    .toList())
                    .forEach((digest, size) -> answer.addFound(
                            ServerBlob.newBuilder().setDigest(digest.toString()).setSizeBytes(size)));
            out.onNext(answer.build());
            out.onCompleted();
        } catch (IllegalArgumentException e) {
            refuse(out, Status.INVALID_ARGUMENT, "invalid repository name or digests");
        } catch (IOException e) {
            log.warn("cannot look up blobs", e);
            refuse(out, Status.UNAVAILABLE, "cannot read the blob store");
        }
    }

    void keep(ServerKeepBlobsRequest request, StreamObserver<ServerKeepBlobsResponse> out) {
        if (!keeps.tryAcquire()) {
            refuse(out, Status.RESOURCE_EXHAUSTED, "too many concurrent requests to store blobs");
            return;
        }
        try {
            List<BlobRef> blobs = bounded(request.getBlobsList()).stream()
                    .map(blob -> new BlobRef(OciDigest.parse(blob.getDigest()), blob.getSizeBytes()))
                    .toList();
            shelf.keep(blobs, left());
            out.onNext(ServerKeepBlobsResponse.getDefaultInstance());
            out.onCompleted();
        } catch (IllegalArgumentException e) {
            refuse(out, Status.INVALID_ARGUMENT, "invalid list of blobs");
        } catch (IOException e) {
            log.info(
                    "blobs pushed to another server are not replicated here yet server={}",
                    PeerAuthenticator.currentId(),
                    e);
            refuse(out, Status.UNAVAILABLE, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            refuse(out, Status.UNAVAILABLE, "the server is stopping");
        } finally {
            keeps.release();
        }
    }

    void read(ServerReadBlobRequest request, StreamObserver<ServerBlobChunk> out) {
        if (!reads.tryAcquire()) {
            refuse(out, Status.RESOURCE_EXHAUSTED, "too many concurrent blob reads");
            return;
        }
        try (InputStream in = shelf.open(OciDigest.parse(request.getDigest()), request.getOffset());
                OutputStream stream = new PacedStream<>(
                        (ServerCallStreamObserver<ServerBlobChunk>) out,
                        data -> ServerBlobChunk.newBuilder().setData(data).build())) {
            in.transferTo(stream);
            stream.flush();
            out.onCompleted();
        } catch (BlobAbsentException e) {
            refuse(out, Status.NOT_FOUND, String.valueOf(e.getMessage()));
        } catch (IllegalArgumentException e) {
            refuse(out, Status.INVALID_ARGUMENT, "invalid digest");
        } catch (IOException e) {
            log.info("blob transfer interrupted server={}", PeerAuthenticator.currentId(), e);
            refuse(out, Status.UNAVAILABLE, "cannot read the blob");
        } finally {
            reads.release();
        }
    }

    private static <T> List<T> bounded(List<T> all) {
        if (all.size() > MAX_BLOBS) {
            throw new IllegalArgumentException("more than " + MAX_BLOBS);
        }
        return all;
    }

    private static Duration left() {
        Deadline deadline = Context.current().getDeadline();
        Duration asked = deadline == null ? MAX_KEEP : Duration.ofMillis(deadline.timeRemaining(TimeUnit.MILLISECONDS));
        return asked.compareTo(MAX_KEEP) > 0 ? MAX_KEEP : asked;
    }

    private static void refuse(StreamObserver<?> out, Status status, String what) {
        out.onError(status.withDescription(what).asRuntimeException());
    }
}
