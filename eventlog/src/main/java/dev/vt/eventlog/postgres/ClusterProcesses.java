package dev.vt.eventlog.postgres;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the PostgreSQL processes of a data directory by their name and working directory. PostgreSQL itself checks only
 * that a process id exists, which is also true of a zombie and of a reused id.
 */
final class ClusterProcesses {
    private static final Logger log = LoggerFactory.getLogger(ClusterProcesses.class);
    private static final Duration KILL_DEADLINE = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(20);

    private ClusterProcesses() {}

    /** Compares file identity instead of paths, so that it works across mount namespaces. */
    static boolean runsIn(long pid, Path data) {
        Path process = Path.of("/proc", Long.toString(pid));
        try {
            return Files.isSameFile(process.resolve("cwd"), data)
                    && Files.readString(process.resolve("comm"), StandardCharsets.ISO_8859_1)
                            .equals("postgres\n");
        } catch (IOException exitedOrForeign) {
            return false;
        }
    }

    /** Kills all of them, and waits until none can write. The caller must hold the lock of the home. */
    static void killAll(Path data) {
        long deadline = System.nanoTime() + KILL_DEADLINE.toNanos();
        List<ProcessHandle> remaining = list(data);
        if (!remaining.isEmpty()) {
            log.warn("killing the remaining processes of an earlier postgres pids={}", remaining);
        }
        while (!remaining.isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                throw new PostgresException("the killed processes " + remaining + " still use " + data);
            }
            remaining.forEach(ProcessHandle::destroyForcibly);
            try {
                Thread.sleep(POLL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new PostgresException("interrupted while killing PostgreSQL in " + data, e);
            }
            remaining = list(data);
        }
    }

    private static List<ProcessHandle> list(Path data) {
        return ProcessHandle.allProcesses()
                .filter(process -> runsIn(process.pid(), data))
                .toList();
    }
}
