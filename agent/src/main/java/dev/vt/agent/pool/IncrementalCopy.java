package dev.vt.agent.pool;

import dev.vt.os.DiskFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Updates a sparse copy of a file that may be changing. It retains a digest of each block that it copied, so a later update reads the
 * source once and writes only the pages that differ. The copy is exact if the source did not change during the last update. One platform
 * thread calls it, and each update runs on a few threads of its own.
 */
final class IncrementalCopy {
    private static final int BLOCK = 1 << 20;
    private static final int PAGE = 4096;
    private static final int DIGEST_BYTES = 16;
    private static final int BLOCKS_PER_GROUP = 1024;
    private static final int BLOCKS_PER_SPACE_CHECK = 64;
    /** Half of the processors remain for the VMs and for the agent's heartbeats and leases. */
    private static final int THREADS = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 2, 8);

    private final Path source;
    private final Path target;
    private final long size;
    private final Runnable requireSpace;
    /** The blocks of the last update. All others are holes in the copy. */
    private final BitSet copied = new BitSet();
    /** Truncated SHA-256 digests. They are allocated in groups, because most of a large disk may be unused. */
    private final Map<Integer, byte[]> digests = new ConcurrentHashMap<>();

    /**
     * @param target a file of this size that reads as zeros
     * @param requireSpace called regularly while the copy grows; it throws before the file system is full, which would stall the VMs
     */
    IncrementalCopy(Path source, Path target, long size, Runnable requireSpace) {
        this.source = source;
        this.target = target;
        this.size = size;
        this.requireSpace = requireSpace;
    }

    /** If this throws, the copy must be discarded. */
    void update(BooleanSupplier cancelled) throws IOException, InterruptedException {
        BitSet wanted = blocksWithData();
        // The guest may have discarded a block since it was copied.
        wanted.or(copied);
        int[] blocks = wanted.stream().toArray();
        AtomicInteger next = new AtomicInteger();
        Callable<Void> worker = () -> {
            try (RandomAccessFile in = new RandomAccessFile(source.toFile(), "r");
                    RandomAccessFile out = new RandomAccessFile(target.toFile(), "rw")) {
                BlockCopier copier = new BlockCopier(in, out);
                for (int i = next.getAndIncrement(); i < blocks.length; i = next.getAndIncrement()) {
                    if (cancelled.getAsBoolean()) {
                        throw new PoolException(PoolException.Problem.CANCELLED, "copying was cancelled");
                    }
                    if (i % BLOCKS_PER_SPACE_CHECK == 0 && !copied.get(blocks[i])) {
                        requireSpace.run();
                    }
                    copier.copy(blocks[i]);
                }
                return null;
            } finally {
                // Stops the other workers if this one failed.
                next.set(blocks.length);
            }
        };
        try (ExecutorService threads = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().name("disk-copy").daemon().factory())) {
            try {
                for (Future<Void> result : threads.invokeAll(Collections.nCopies(THREADS, worker))) {
                    result.get();
                }
            } finally {
                next.set(blocks.length);
            }
        } catch (ExecutionException e) {
            throw switch (e.getCause()) {
                case IOException failure -> PoolException.failed("copy " + source.getFileName(), failure);
                case RuntimeException failure -> failure;
                case null, default -> new IllegalStateException("a copying thread failed", e);
            };
        }
        copied.or(wanted);
    }

    private BitSet blocksWithData() throws IOException {
        BitSet blocks = new BitSet();
        try (DiskFile file = DiskFile.read(source)) {
            for (long at = file.nextData(0); at >= 0; ) {
                // The guest may discard the data between the two calls.
                long end = Math.max(file.nextHole(at), at + 1);
                int endBlock = Math.toIntExact(Math.ceilDiv(end, BLOCK));
                blocks.set(Math.toIntExact(at / BLOCK), endBlock);
                at = file.nextData((long) endBlock * BLOCK);
            }
        }
        return blocks;
    }

    /** The files and buffers of one thread. */
    private final class BlockCopier {
        private final RandomAccessFile in;
        private final RandomAccessFile out;
        private final MessageDigest sha256;
        private final byte[] current = new byte[BLOCK];
        private final byte[] previous = new byte[BLOCK];

        BlockCopier(RandomAccessFile in, RandomAccessFile out) throws NoSuchAlgorithmException {
            this.in = in;
            this.out = out;
            this.sha256 = MessageDigest.getInstance("SHA-256");
        }

        void copy(int block) throws IOException {
            long offset = (long) block * BLOCK;
            int length = (int) Math.min(BLOCK, size - offset);
            in.seek(offset);
            in.readFully(current, 0, length);
            sha256.update(current, 0, length);
            byte[] digest = sha256.digest();
            byte[] group =
                    digests.computeIfAbsent(block / BLOCKS_PER_GROUP, _ -> new byte[BLOCKS_PER_GROUP * DIGEST_BYTES]);
            int slot = block % BLOCKS_PER_GROUP * DIGEST_BYTES;
            if (!copied.get(block)) {
                Arrays.fill(previous, (byte) 0);
            } else if (Arrays.equals(digest, 0, DIGEST_BYTES, group, slot, slot + DIGEST_BYTES)) {
                return;
            } else {
                out.seek(offset);
                out.readFully(previous, 0, length);
            }
            writeChangedPages(offset, length);
            System.arraycopy(digest, 0, group, slot, DIGEST_BYTES);
        }

        /** Skipping equal pages preserves the holes of the copy. */
        private void writeChangedPages(long offset, int length) throws IOException {
            for (int from = 0; from < length; ) {
                int to = from;
                while (to < length && differs(to, Math.min(to + PAGE, length))) {
                    to = Math.min(to + PAGE, length);
                }
                if (to > from) {
                    out.seek(offset + from);
                    out.write(current, from, to - from);
                }
                from = to + PAGE;
            }
        }

        private boolean differs(int from, int to) {
            return !Arrays.equals(current, from, to, previous, from, to);
        }
    }
}
