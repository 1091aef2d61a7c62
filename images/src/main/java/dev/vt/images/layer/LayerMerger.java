package dev.vt.images.layer;

import com.github.luben.zstd.ZstdInputStream;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.ImageLimits;
import dev.vt.images.MediaTypes.Compression;
import dev.vt.kernel.Digests;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the layers of one image into a {@link MergedImage}. Compressed layers are decompressed once into spool files,
 * because the merged output reads them out of order. Called by one thread; layers are read in parallel, on at most one
 * thread per processor.
 */
public final class LayerMerger {
    private static final int BUFFER = 1 << 16;
    private static final long MAX_FOOTPRINT = 256L << 20;

    private final ImageLimits limits;
    private final AtomicLong uncompressed = new AtomicLong();
    private final AtomicInteger entries = new AtomicInteger();
    private final AtomicLong footprint = new AtomicLong();

    public LayerMerger(ImageLimits limits) {
        this.limits = limits;
    }

    /**
     * Merges layers, lowest first.
     *
     * @param spoolDirectory an existing directory used only by this merge; closing the result deletes the spool files
     * @throws ImageException {@code layer_invalid}, {@code digest_mismatch}, {@code uncompressed}, {@code entries},
     *     {@code disk_full}
     */
    public MergedImage merge(List<Layer> layers, Path spoolDirectory) throws IOException, InterruptedException {
        MergedTree tree = new MergedTree(limits.entries());
        List<Path> tars = new ArrayList<>();
        List<Path> spooled = new ArrayList<>();
        boolean complete = false;
        try {
            List<Callable<List<TarEntry>>> reads = new ArrayList<>();
            for (int i = 0; i < layers.size(); i++) {
                Layer layer = layers.get(i);
                Path spool =
                        layer.compression() == Compression.NONE ? null : spoolDirectory.resolve("layer-" + i + ".tar");
                if (spool != null) {
                    spooled.add(spool);
                }
                tars.add(spool == null ? layer.blob() : spool);
                reads.add(() -> read(layer, spool));
            }
            readAll(reads, tree);
            MergedImage merged = new MergedImage(tree, tars, spooled);
            complete = true;
            return merged;
        } finally {
            if (!complete) {
                for (Path spool : spooled) {
                    Files.deleteIfExists(spool);
                }
            }
        }
    }

    /**
     * Applies the layers in order and reports the error of the lowest one that fails. All reader threads have exited
     * when this returns.
     */
    private static void readAll(List<Callable<List<TarEntry>>> reads, MergedTree tree)
            throws IOException, InterruptedException {
        int threads = Math.clamp(reads.size(), 1, Runtime.getRuntime().availableProcessors());
        try (ExecutorService readers = Executors.newFixedThreadPool(threads)) {
            try {
                List<Future<List<TarEntry>>> layers =
                        reads.stream().map(readers::submit).toList();
                for (int i = 0; i < layers.size(); i++) {
                    tree.apply(i, layers.get(i).get());
                }
            } catch (ExecutionException e) {
                if (e.getCause() instanceof ImageException failure) {
                    throw failure.again();
                }
                if (e.getCause() instanceof IOException failure) {
                    throw new IOException("a layer could not be read", failure);
                }
                throw new IllegalStateException("a layer could not be read", e);
            } finally {
                readers.shutdownNow();
            }
        }
    }

    private List<TarEntry> read(Layer layer, @Nullable Path spool) throws IOException, InterruptedException {
        MessageDigest hash = Digests.newSha256();
        List<TarEntry> found = new ArrayList<>();
        try (InputStream file = new BufferedInputStream(Files.newInputStream(layer.blob()), BUFFER);
                SpoolingStream tar = new SpoolingStream(
                        decompress(file, layer.compression()), hash, spool, uncompressed, limits.uncompressedBytes())) {
            TarReader reader = new TarReader(tar);
            for (TarEntry entry = reader.next(); entry != null; entry = reader.next()) {
                count(entry);
                found.add(entry);
                if (Thread.interrupted()) {
                    throw new InterruptedException("merge cancelled");
                }
            }
            tar.drain();
        }
        if (!HexFormat.of().formatHex(hash.digest()).equals(layer.diffId().hex())) {
            throw new ImageException(ImageFailure.DIGEST_MISMATCH, "a layer does not match its diff_id");
        }
        return found;
    }

    private void count(TarEntry entry) {
        if (entries.incrementAndGet() > limits.entries() || footprint.addAndGet(entry.footprint()) > MAX_FOOTPRINT) {
            throw new ImageException(ImageFailure.TOO_MANY_ENTRIES, "the layers have too many or too long entries");
        }
    }

    private static InputStream decompress(InputStream in, Compression compression) throws IOException {
        try {
            return switch (compression) {
                case NONE -> in;
                case GZIP -> new GZIPInputStream(in, BUFFER);
                case ZSTD -> new ZstdInputStream(in);
            };
        } catch (IOException e) {
            throw new ImageException(ImageFailure.LAYER_INVALID, "a layer cannot be decompressed", e);
        }
    }
}
