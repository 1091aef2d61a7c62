package dev.vt.agent.state;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.vt.images.DurableFiles;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads, writes and quarantines the agent's state files. Stateless. */
public final class StateFiles {
    /** Ignores unknown fields, so that files from a newer agent and plans from a newer server can be read. */
    public static final ObjectMapper LENIENT =
            Json.MAPPER.copy().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private static final String JSON = ".json";
    private static final String CORRUPT = ".json.corrupt";
    private static final Logger log = LoggerFactory.getLogger(StateFiles.class);

    /** The file operations behind every change of the agent's state: records, secrets files and volume devices. */
    interface Disk {
        void write(Path file, byte[] content) throws IOException;

        /** Atomically renames a finished file, replacing the target. */
        void publish(Path finished, Path target) throws IOException;

        void delete(Path file) throws IOException;

        Disk REAL = new Disk() {
            @Override
            public void write(Path file, byte[] content) throws IOException {
                DurableFiles.write(file, content);
            }

            @Override
            public void publish(Path finished, Path target) throws IOException {
                DurableFiles.publish(finished, target);
            }

            @Override
            public void delete(Path file) throws IOException {
                Files.deleteIfExists(file);
            }
        };
    }

    /** Replaced only by tests, which inject a failure at each write. */
    static volatile Disk disk = Disk.REAL;

    private StateFiles() {}

    /** Thrown when a disk error prevents reading or writing the agent's state. */
    public static final class StateException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public StateException(String operation, IOException cause) {
            super("could not " + operation, cause);
        }
    }

    /** Parses the content of a file. */
    @FunctionalInterface
    public interface Reader<T> {
        T read(byte[] bytes) throws IOException;
    }

    /** Creates a private directory and removes leftover temporary files. Its sole owner calls this at start-up. */
    public static void makeDirectory(Path directory) {
        try {
            Files.createDirectories(directory);
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            throw new StateException("create " + directory.getFileName(), e);
        }
        removeUnfinished(directory);
    }

    /** Removes temporary files left by a process that was killed while writing. Call it before the first write. */
    public static void removeUnfinished(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().startsWith(DurableFiles.TEMPORARY)) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException e) {
            throw new StateException("clean " + directory.getFileName(), e);
        }
    }

    /** Writes a file atomically and durably, with mode 0600: temporary file, fsync, rename, fsync of the directory. */
    public static void write(Path file, byte[] content) {
        try {
            disk.write(file, content);
        } catch (IOException e) {
            throw new StateException("write " + file.getFileName(), e);
        }
    }

    /** Deletes a file and its quarantined copy, if any. */
    public static void delete(Path file) {
        try {
            disk.delete(file);
            Files.deleteIfExists(asideOf(file));
        } catch (IOException e) {
            throw new StateException("delete " + file.getFileName(), e);
        }
    }

    /** Like {@link DurableFiles#publish}, for callers that handle {@code IOException}. */
    public static void publish(Path finished, Path target) throws IOException {
        disk.publish(finished, target);
    }

    /** Deletes a file if it exists, for callers that handle {@code IOException}. */
    public static void remove(Path file) throws IOException {
        disk.delete(file);
    }

    /**
     * Reads a file. Returns empty if it does not exist, or if it cannot be parsed, in which case it is renamed to
     * {@code *.corrupt}.
     */
    public static <T> Optional<T> read(Path file, Reader<T> reader) {
        byte[] bytes;
        try {
            bytes = Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new StateException("read " + file.getFileName(), e);
        }
        try {
            return Optional.of(reader.read(bytes));
        } catch (IOException | IllegalArgumentException e) {
            log.error("state file is corrupt, renaming it to *.corrupt file={}", file.getFileName(), e);
            setAside(file);
            return Optional.empty();
        }
    }

    /**
     * The records in a directory, one {@code <id>.json} each.
     *
     * @param unreadable the ids whose file is corrupt or was quarantined earlier; their state is unknown, not absent
     */
    public record Found<T>(List<T> records, List<String> unreadable) {}

    public static <T> Found<T> readAll(Path directory, Class<T> type) {
        List<T> records = new ArrayList<>();
        List<String> unreadable = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                if (name.endsWith(CORRUPT)) {
                    String id = name.substring(0, name.length() - CORRUPT.length());
                    // A newer state file supersedes the quarantined one.
                    if (!Files.exists(directory.resolve(id + JSON))) {
                        unreadable.add(id);
                    }
                } else if (name.endsWith(JSON)) {
                    read(file, bytes -> LENIENT.readValue(bytes, type))
                            .ifPresentOrElse(
                                    records::add,
                                    () -> unreadable.add(name.substring(0, name.length() - JSON.length())));
                }
            }
        } catch (IOException e) {
            throw new StateException("list " + directory.getFileName(), e);
        }
        return new Found<>(List.copyOf(records), List.copyOf(unreadable));
    }

    private static void setAside(Path file) {
        try {
            Files.move(file, asideOf(file), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new StateException("quarantine " + file.getFileName(), e);
        }
    }

    private static Path asideOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".corrupt");
    }
}
