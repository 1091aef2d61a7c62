package dev.vt.agent.backup;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.Set;

/**
 * Keeps streams of bytes, encrypted, in repositories. Calls block for as long as that takes, on a platform thread that is the engine's until
 * they return; different repositories may be used at once.
 */
public interface BackupEngine {
    /**
     * Stores a stream under a tag. The repository is made if there is none.
     *
     * @param bytes to be read to its end
     * @param length how many there are: any other number is {@code TRUNCATED}, and nothing is stored
     * @throws BackupException the repository may hold an untagged or partial object, never one that {@link #restore} takes for whole
     */
    Stored backup(Repository repository, String tag, InputStream bytes, long length, Cancellation cancellation);

    /**
     * Writes out what was stored under a tag.
     *
     * @throws BackupException {@code BACKUP_NOT_USABLE} if there is nothing
     */
    void restore(Repository repository, String tag, OutputStream bytes, Cancellation cancellation);

    /**
     * Frees what is stored under these tags, if anything is. Backups and restores of the repository wait meanwhile.
     *
     * @throws BackupException {@code STORE_CREDENTIALS} if the store lets nothing be deleted, {@code STORE_BUSY} if somebody reads
     */
    void forget(Repository repository, Set<String> tags, Cancellation cancellation);

    /** @param addedBytes what the repository became larger by */
    record Stored(long addedBytes) {}
}
