package dev.vt.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the scheduler's view of a process from {@code /proc}. */
final class ThreadStates {
    private ThreadStates() {}

    /** Whether a thread of the process runs or waits for a CPU. False if the process or a thread has just exited. */
    static boolean isRunnable(long pid) {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
            for (Path thread : threads) {
                String stat = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
                // The state follows the name, which may itself contain parentheses.
                if (stat.startsWith(") R", stat.lastIndexOf(')'))) {
                    return true;
                }
            }
            return false;
        } catch (IOException | DirectoryIteratorException e) {
            return false;
        }
    }
}
