package dev.vt.control.server.recovery;

import java.net.URI;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The validated options of {@code vt server backup} and {@code restore}.
 *
 * @param dataDir null only for {@link Action#VERIFY}
 * @param file the backup to write or read; not used by {@link Action#SURVIVE}
 * @param toEvent the last event to restore, or {@link #ALL_EVENTS}
 * @param confirmed the cluster id that confirms {@link Action#SURVIVE}; empty if it was not given
 * @param store the store from which {@link Action#RESTORE} reads instead of {@code file}
 * @param seenEvent an event id above which {@link Action#RESTORE} must continue; 0 if only the backup decides
 * @param recoveryFile names the store and unlocks the master key, instead of {@code store} and {@code masterKeyFile}
 * @param rehearsal whether the restored cluster must not affect the original
 */
public record BackupOptions(
        Action action,
        @Nullable Path dataDir,
        Path file,
        @Nullable Path passphraseFile,
        @Nullable Path masterKeyFile,
        @Nullable URI postgresUrl,
        long toEvent,
        String confirmed,
        @Nullable StoreSource store,
        long seenEvent,
        @Nullable Path recoveryFile,
        boolean rehearsal) {
    public static final long ALL_EVENTS = Long.MAX_VALUE;

    /** Without a store. */
    public BackupOptions(
            Action action,
            @Nullable Path dataDir,
            Path file,
            @Nullable Path passphraseFile,
            @Nullable Path masterKeyFile,
            @Nullable URI postgresUrl,
            long toEvent,
            String confirmed) {
        this(
                action,
                dataDir,
                file,
                passphraseFile,
                masterKeyFile,
                postgresUrl,
                toEvent,
                confirmed,
                null,
                0,
                null,
                false);
    }

    /** The operation to perform. */
    public enum Action {
        BACKUP,
        VERIFY,
        RESTORE,
        /** {@code restore --from-survivor} */
        SURVIVE
    }
}
