package dev.vt.eventlog.postgres;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * The cluster directories of a home, and the renames that complete an upgrade.
 *
 * <pre>
 * data           the active cluster
 * data-staged    the copy that an upgrade is writing; discarded if the upgrade is interrupted
 * data-verified  a complete copy that is about to become the active cluster
 * data-15        the cluster as it was before an upgrade from PostgreSQL 15
 * </pre>
 */
final class ClusterDirectories {
    private static final String VERSION_FILE = "PG_VERSION";

    private ClusterDirectories() {}

    static Path active(Path home) {
        return home.resolve("data");
    }

    static Path staged(Path home) {
        return home.resolve("data-staged");
    }

    static Path retained(Path home, int major) {
        return home.resolve("data-" + major);
    }

    private static Path verified(Path home) {
        return home.resolve("data-verified");
    }

    static boolean exists(Path home) {
        return Files.exists(active(home).resolve(VERSION_FILE)) || Files.exists(verified(home));
    }

    /** Makes the staged cluster the active one. Both must be stopped. */
    static void commit(Path home) throws IOException {
        rename(home, staged(home), verified(home));
        finishCommit(home);
    }

    /** Completes an interrupted {@link #commit}, which could otherwise look like a home without a database. */
    static void finishCommit(Path home) throws IOException {
        if (!Files.exists(verified(home))) {
            return;
        }
        if (Files.exists(active(home))) {
            int major = Integer.parseInt(
                    Files.readString(active(home).resolve(VERSION_FILE)).strip());
            rename(home, active(home), retained(home, major));
        }
        rename(home, verified(home), active(home));
    }

    /** Renames an entry of the home durably. */
    static void rename(Path home, Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(home);
    }

    static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
