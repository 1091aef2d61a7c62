package dev.vt.control.cluster.blob;

import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobRef;
import dev.vt.images.registry.RegistryStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Serves other servers' requests for this server's blobs. Thread-safe; runs on the threads of their calls. */
public final class BlobServer {
    private final RegistryStore store;
    private final ReplicatedBlobs blobs;

    public BlobServer(RegistryStore store, ReplicatedBlobs blobs) {
        this.store = store;
        this.blobs = blobs;
    }

    /** The server side of {@link BlobTransport#find}. */
    public Map<OciDigest, Long> find(String repository, Collection<OciDigest> digests) throws IOException {
        Map<OciDigest, Long> found = new LinkedHashMap<>();
        for (OciDigest digest : digests) {
            if (repository.isEmpty()) {
                Optional<Path> file = store.file(digest);
                if (file.isPresent()) {
                    found.put(digest, Files.size(file.get()));
                }
            } else {
                OptionalLong size = store.uploaded(repository, digest);
                if (size.isPresent()) {
                    found.put(digest, size.getAsLong());
                }
            }
        }
        return found;
    }

    /**
     * The server side of {@link BlobTransport#keep}. The blobs are retained for a day even if the log does not
     * reference them.
     */
    public void keep(List<BlobRef> wanted, Duration limit) throws IOException, InterruptedException {
        List<CompletableFuture<Boolean>> transfers = new ArrayList<>();
        for (BlobRef blob : wanted) {
            if (!store.hold(blob.digest())) {
                transfers.add(blobs.fetcher().start(blob));
            }
        }
        long deadline = System.nanoTime() + limit.toNanos();
        for (CompletableFuture<Boolean> each : transfers) {
            try {
                if (!each.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS)) {
                    throw new IOException("no server has a blob that must be replicated");
                }
            } catch (ExecutionException e) {
                throw new IOException("cannot fetch a blob", e.getCause());
            } catch (TimeoutException e) {
                throw new IOException("timed out waiting for a blob transfer", e);
            }
        }
    }

    /** @throws BlobAbsentException if this server does not have the blob, or the offset is out of range */
    public InputStream open(OciDigest digest, long offset) throws IOException {
        Path file = store.file(digest)
                .orElseThrow(() -> new BlobAbsentException("this server does not have blob " + digest));
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
            if (offset < 0 || offset > channel.size()) {
                channel.close();
                throw new BlobAbsentException("the offset is out of range for blob " + digest);
            }
            channel.position(offset);
            return Channels.newInputStream(channel);
        } catch (NoSuchFileException e) {
            throw new BlobAbsentException("this server does not have blob " + digest);
        }
    }
}
