package dev.vt.backup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.api.node.BackupStore;
import dev.vt.backup.BackupException.Problem;
import dev.vt.backup.s3.S3Client;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs restic commands against one repository. The key is in a file on a tmpfs until the session is closed.
 *
 * <p>Owned by the job's platform thread. The kernel kills restic when that thread exits, so a crash of the agent cannot
 * make restic store a truncated stream as complete.
 */
final class ResticSession implements AutoCloseable {
    /** The name prefix of the directories that hold keys. */
    static final String PREFIX = "restic";

    private static final Logger log = LoggerFactory.getLogger(ResticSession.class);
    private static final S3Client.Timing PROBE_TIMING =
            new S3Client.Timing(Duration.ofSeconds(10), List.of(Duration.ofMillis(250)));
    private static final Duration MAX_COMMAND_TIME = Duration.ofMinutes(20);

    private final String binary;
    private final Duration commandTimeout;
    private final Path directory;
    private final boolean onClient;
    private final Cancellation cancellation;
    private final Map<String, String> environment = new TreeMap<>();
    private final List<String> options = new ArrayList<>(List.of("--no-cache"));

    /**
     * The result of a restic command.
     *
     * @param output the last 1 MiB of standard output, unless the caller streamed it
     */
    record Result(int status, String output, String errors) {
        Stream<JsonNode> lines() {
            return output.lines().filter(line -> !line.isBlank()).map(ResticEngine::parse);
        }

        /** Returns the last JSON message of a type. */
        Optional<JsonNode> lastLine(String type) {
            List<String> lines = output.lines()
                    .filter(line -> line.contains("\"" + type + "\""))
                    .toList();
            return lines.isEmpty() ? Optional.empty() : Optional.of(ResticEngine.parse(lines.getLast()));
        }
    }

    private ResticSession(
            String binary, Duration commandTimeout, Path directory, boolean onClient, Cancellation cancellation) {
        this.onClient = onClient;
        this.binary = binary;
        this.commandTimeout = commandTimeout;
        this.directory = directory;
        this.cancellation = cancellation;
    }

    /**
     * @param commandTimeout the timeout for commands that transfer no volume data
     * @param keyDirectory a directory on a tmpfs; the key is written nowhere else
     */
    static ResticSession open(
            String binary,
            Duration commandTimeout,
            Path keyDirectory,
            Repository repository,
            Cancellation cancellation) {
        try {
            String type = Files.getFileStore(keyDirectory).type();
            if (!type.equals("tmpfs") && !type.equals("ramfs")) {
                throw new BackupException(Problem.KEY_UNAVAILABLE, "no tmpfs is available to store the repository key");
            }
            Path directory = Files.createTempDirectory(
                    keyDirectory,
                    PREFIX,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            return new ResticSession(binary, commandTimeout, directory, false, cancellation).configured(repository);
        } catch (IOException e) {
            throw new BackupException(Problem.KEY_UNAVAILABLE, "could not write the repository key to the tmpfs", e);
        }
    }

    /** Opens a session for reading on a machine that may have neither a tmpfs nor setpriv. The key is in restic's environment. */
    static ResticSession openOnClient(
            String binary, Duration commandTimeout, Repository repository, Cancellation cancellation)
            throws IOException {
        ResticSession session =
                new ResticSession(binary, commandTimeout, Files.createTempDirectory(PREFIX), true, cancellation);
        session.ignoreLocks();
        return session.configured(repository);
    }

    private ResticSession configured(Repository repository) throws IOException {
        try {
            configure(repository);
            return this;
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void configure(Repository repository) throws IOException {
        // On NixOS, nice and restic are only in the directories of the service's own PATH.
        String inherited = System.getenv("PATH") instanceof String path && !path.isEmpty() ? ":" + path : "";
        environment.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin" + inherited);
        environment.put("LC_ALL", "C");
        if (onClient) {
            environment.put("RESTIC_PASSWORD", new String(repository.password(), StandardCharsets.US_ASCII));
        } else {
            environment.put(
                    "RESTIC_PASSWORD_FILE",
                    secretFile("password", repository.password()).toString());
        }
        BackupStore store = repository.store();
        switch (store.kind()) {
            case "dir" ->
                environment.put(
                        "RESTIC_REPOSITORY",
                        directoryOf(store).resolve(repository.path()).toString());
            case "s3" -> configureS3(store, repository.path());
            default -> throw new BackupException(Problem.ENGINE_FAILED, "unknown kind of store: " + store.kind());
        }
    }

    /** Never creates the directory: if it is an unmounted mount point, backups would fill the local disk. */
    private static Path directoryOf(BackupStore store) {
        String path = store.path();
        if (path == null || !Path.of(path).isAbsolute() || !Files.isDirectory(Path.of(path))) {
            throw new BackupException(Problem.STORE_UNREACHABLE, "the backup store's directory does not exist");
        }
        return Path.of(path);
    }

    private void configureS3(BackupStore store, String path) throws IOException {
        String prefix = store.prefix() == null || store.prefix().isEmpty() ? "" : store.prefix() + "/";
        environment.put("RESTIC_REPOSITORY", "s3:" + store.endpoint() + "/" + store.bucket() + "/" + prefix + path);
        options.add("-o");
        options.add("s3.bucket-lookup=" + (store.pathStyle() ? "path" : "dns"));
        String keyId = store.accessKeyId();
        String key = store.secretAccessKey();
        if (keyId == null || key == null) {
            throw new BackupException(Problem.STORE_CREDENTIALS, "the backup store has no credentials");
        }
        environment.put("AWS_ACCESS_KEY_ID", keyId);
        environment.put("AWS_SECRET_ACCESS_KEY", key);
        String region = probeBucket(store, prefix + path + "/");
        if (region != null) {
            options.add("-o");
            options.add("s3.region=" + region);
        }
        String authority = store.ca();
        if (authority != null) {
            options.add("--cacert");
            options.add(secretFile("ca.pem", authority.getBytes(StandardCharsets.US_ASCII))
                    .toString());
        }
    }

    /**
     * Returns the region of the bucket. Restic would create a missing bucket, and does not correct a region that it was
     * given. Other failures are left to restic, which retries for longer and may trust other CAs.
     */
    private @Nullable String probeBucket(BackupStore store, String prefix) {
        try (S3Client client = new S3Client(store, Clock.systemUTC(), PROBE_TIMING);
                Cancellation.Registration _ = cancellation.onCancel(client::close)) {
            return client.probe(prefix);
        } catch (S3Client.MissingBucketException e) {
            throw new BackupException(Problem.STORE_UNREACHABLE, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            log.debug("cannot probe the bucket of a backup store store={}", store.name(), e);
            return store.region();
        }
    }

    private Path secretFile(String name, byte[] content) throws IOException {
        Path file = directory.resolve(name);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.write(file, content);
        return file;
    }

    /** Applies to all later commands, which must only read. */
    void ignoreLocks() {
        options.add("--no-lock");
    }

    /** Runs a short command that transfers no volume data. */
    Result run(List<String> arguments) {
        try (ResticProcess restic = start(arguments)) {
            return restic.finishWithin(commandTimeout, MAX_COMMAND_TIME);
        }
    }

    ResticProcess start(List<String> arguments) {
        List<String> command = new ArrayList<>(
                onClient ? List.of(binary) : List.of("setpriv", "--pdeathsig", "KILL", "nice", "-n", "10", binary));
        command.addAll(options);
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().clear();
        builder.environment().putAll(environment);
        builder.directory(new File("/"));
        try {
            return new ResticProcess(builder.start(), cancellation);
        } catch (IOException e) {
            throw new BackupException(Problem.ENGINE_FAILED, "restic could not be started", e);
        }
    }

    /** Builds the exception for a failed command. Restic's output contains paths and requests, but never the key. */
    BackupException failure(String what, Result ended) {
        return new BackupException(
                ResticErrors.problem(ended.errors()),
                "could not " + what + ": restic exited with status " + ended.status() + ": " + ended.errors());
    }

    @Override
    public void close() {
        try {
            for (String name : List.of("password", "ca.pem")) {
                Files.deleteIfExists(directory.resolve(name));
            }
            Files.deleteIfExists(directory);
        } catch (IOException e) {
            throw new UncheckedIOException("the key could not be removed", e);
        }
    }
}
