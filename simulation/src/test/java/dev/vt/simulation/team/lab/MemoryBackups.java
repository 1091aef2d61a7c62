package dev.vt.simulation.team.lab;

import dev.vt.backup.BackupEngine;
import dev.vt.backup.BackupException;
import dev.vt.backup.Cancellation;
import dev.vt.backup.Repository;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Replaces restic, which needs seconds for each call. It stores the blocks that are not zero. Thread-safe. */
final class MemoryBackups implements BackupEngine {
    private static final byte[] ZEROS = new byte[64 << 10];

    private record Backup(byte[] password, List<byte[]> blocks) {}

    private final Map<String, Backup> backups = new ConcurrentHashMap<>();
    private final AtomicInteger transfers = new AtomicInteger();

    boolean isIdle() {
        return transfers.get() == 0;
    }

    @Override
    public Stored backup(Repository repository, String tag, InputStream bytes, long length, Cancellation cancellation) {
        transfers.incrementAndGet();
        try {
            List<byte[]> blocks = new ArrayList<>();
            byte[] block = new byte[ZEROS.length];
            long added = 0;
            for (int count; (count = bytes.readNBytes(block, 0, block.length)) > 0; ) {
                requireActive(cancellation);
                boolean zero = count == block.length && Arrays.equals(block, ZEROS);
                blocks.add(zero ? ZEROS : Arrays.copyOf(block, count));
                added += zero ? 0 : count;
            }
            backups.put(key(repository, tag), new Backup(repository.password().clone(), blocks));
            return new Stored(added);
        } catch (IOException e) {
            throw new BackupException(BackupException.Problem.READ_FAILED, "the source could not be read", e);
        } finally {
            transfers.decrementAndGet();
        }
    }

    @Override
    public void restore(Repository repository, String tag, OutputStream bytes, Cancellation cancellation) {
        Backup backup = backups.get(key(repository, tag));
        if (backup == null || !Arrays.equals(backup.password(), repository.password())) {
            throw new BackupException(BackupException.Problem.BACKUP_NOT_USABLE, "no backup has this tag and key");
        }
        transfers.incrementAndGet();
        try {
            for (byte[] block : backup.blocks()) {
                requireActive(cancellation);
                bytes.write(block);
            }
        } catch (IOException e) {
            throw new BackupException(BackupException.Problem.WRITE_FAILED, "the destination could not be written", e);
        } finally {
            transfers.decrementAndGet();
        }
    }

    @Override
    public void restoreDespiteLock(Repository repository, String tag, OutputStream bytes, Cancellation cancellation) {
        restore(repository, tag, bytes, cancellation);
    }

    @Override
    public void forget(Repository repository, Set<String> tags, Cancellation cancellation) {
        tags.forEach(tag -> backups.remove(key(repository, tag)));
    }

    private static void requireActive(Cancellation cancellation) {
        if (cancellation.isCancelled()) {
            throw new BackupException(BackupException.Problem.ENGINE_FAILED, "cancelled");
        }
    }

    private static String key(Repository repository, String tag) {
        return repository.path() + "#" + tag;
    }
}
