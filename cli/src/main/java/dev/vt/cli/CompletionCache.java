package dev.vt.cli;

import dev.vt.cli.core.Session;
import dev.vt.cli.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Caches the completions of one query for one target in the user's cache directory. */
final class CompletionCache {
    private static final Duration MAX_AGE = Duration.ofSeconds(15);

    private final Shell shell;
    private final Path file;

    CompletionCache(Shell shell, Session session, String what) {
        this.shell = shell;
        String target = session.server() + " " + session.target().given() + " " + what;
        this.file = shell.directory("cache")
                .resolve("completion")
                .resolve(what + "-" + Integer.toHexString(target.hashCode()));
    }

    /** Returns the cached names if they are recent enough to use without querying the server. */
    Optional<List<String>> fresh() {
        try {
            Duration age = Duration.between(
                    Files.getLastModifiedTime(file).toInstant(), shell.clock().instant());
            return age.compareTo(MAX_AGE) < 0 && !age.isNegative() ? Optional.of(stale()) : Optional.empty();
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    List<String> stale() {
        try {
            return Files.readAllLines(file);
        } catch (IOException absent) {
            return List.of();
        }
    }

    void store(List<String> names) {
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, names);
        } catch (IOException readOnly) {
            // Without a cache, the next completion queries the server again.
        }
    }
}
