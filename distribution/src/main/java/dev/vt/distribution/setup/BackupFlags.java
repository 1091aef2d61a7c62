package dev.vt.distribution.setup;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of {@code vt setup} that concern backups, and the step that adds a store. */
final class BackupFlags {
    private static final String STATUS = "/v1/cluster/backup-store";
    private static final String DIRECTORY = "dir:";
    private static final Path DROP_IN = Path.of("/etc/systemd/system/vt-server.service.d/backup-store.conf");

    @Option(
            names = "--backup-store",
            paramLabel = "LOCATION",
            description =
                    "Back up everything to s3:https://HOST/BUCKET[/PREFIX] or dir:/PATH, and write a recovery file.")
    @Nullable
    String store;

    @Option(
            names = "--store-credentials-file",
            paramLabel = "FILE",
            description = "File with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY of that store, as NAME=VALUE lines.")
    @Nullable
    Path credentialsFile;

    @Option(
            names = "--store-ca-file",
            paramLabel = "FILE",
            description = "Certificate of that store's CA, if it is private.")
    @Nullable
    Path caFile;

    @Option(
            names = "--restore",
            paramLabel = "FILE",
            description = "Bring back the lost cluster of this recovery file, with its databases, volumes and VMs.")
    @Nullable
    Path restore;

    @Option(
            names = "--rehearse",
            description =
                    "With --restore: create a copy that writes nothing to the store, runs no jobs and has no outbound access.")
    boolean rehearse;

    /** @param given all flags of the command line */
    void validate(List<String> given, Collection<String> problems) {
        if (restore != null) {
            List<String> excluded = new ArrayList<>(List.of("--join", "--org", "--backup-store"));
            if (rehearse) {
                excluded.addAll(List.of("--domain", "--wildcard"));
            }
            given.stream()
                    .filter(excluded::contains)
                    .forEach(flag ->
                            problems.add(flag + " cannot be combined with " + (rehearse ? "--rehearse" : "--restore")));
        } else if (rehearse) {
            problems.add("--rehearse requires --restore");
        }
        if (store != null
                && (given.contains("--join") || !store.matches("dir:/[A-Za-z0-9._/-]+|s3:https?://[^@/]+/.+"))) {
            problems.add(
                    "--backup-store must be s3:https://HOST/BUCKET[/PREFIX] or dir:/PATH, and does not apply to --join");
        }
        boolean s3 = store != null && store.startsWith("s3:");
        if (s3 ? credentialsFile == null : credentialsFile != null || caFile != null) {
            problems.add(
                    "an S3 --backup-store requires --store-credentials-file, and the --store-* flags apply to no other");
        }
        Stream.of(Optional.ofNullable(credentialsFile), Optional.ofNullable(caFile))
                .flatMap(Optional::stream)
                .filter(file -> !Files.isRegularFile(file))
                .forEach(file -> problems.add(file + " is not a file"));
    }

    /** Returns whether the server must be restarted to reach the store. */
    boolean openDirectory(Host host) throws IOException, InterruptedException, SetupException {
        return store != null && store.startsWith(DIRECTORY) && openDirectory(host, store.substring(DIRECTORY.length()));
    }

    /** Lets the server's user and unit write to a directory store, and returns whether the unit has changed. */
    static boolean openDirectory(Host host, String directory) throws IOException, InterruptedException, SetupException {
        String user = Service.SERVER.user();
        if (!host.run("runuser", "-u", user, "--", "test", "-d", directory, "-a", "-w", directory)
                .ok()) {
            throw new SetupException(
                    "the user " + user + " cannot write to the directory " + directory,
                    "mount it, then: sudo chown -R " + user + " " + directory);
        }
        String line = "ReadWritePaths=-" + directory + "\n";
        String text = Files.exists(DROP_IN) ? Files.readString(DROP_IN) : "[Service]\n";
        if (text.contains(line)) {
            return false;
        }
        Files.createDirectories(DROP_IN.getParent());
        host.write(DROP_IN, (text + line).getBytes(StandardCharsets.UTF_8), "root");
        return host.run("systemctl", "daemon-reload").ok();
    }

    /** Returns the new recovery file; empty if no store was given, or an earlier run has added it. */
    Optional<Path> addStore(Host host, Operator operator) throws SetupException {
        if (store == null) {
            return Optional.empty();
        }
        JsonNode status = operator.call("api", "GET", STATUS);
        if (status.findPath("location").asText().equals(store.replaceFirst("/+$", ""))
                && status.findPath("recovery_file_at").isTextual()) {
            host.step(
                    "The backup store is already set up; to change its credentials: vt backups setup --store-credentials-file FILE");
            return Optional.empty();
        }
        host.step("Testing the backup store");
        Path file = IntStream.iterate(1, n -> n + 1)
                .mapToObj(n ->
                        Path.of(System.getProperty("user.home"), "vt-recovery" + (n == 1 ? "" : "-" + n) + ".json"))
                .filter(Files::notExists)
                .findFirst()
                .orElseThrow();
        List<String> command = new ArrayList<>(List.of("backups", "setup", store, "--recovery-file=" + file));
        Optional.ofNullable(credentialsFile)
                .ifPresent(path -> command.add("--store-credentials-file=" + path.toAbsolutePath()));
        Optional.ofNullable(caFile).ifPresent(path -> command.add("--store-ca-file=" + path.toAbsolutePath()));
        operator.call(command.toArray(String[]::new));
        return Optional.of(file);
    }

    /** Says why the cluster would not survive the loss of this machine. */
    static Optional<String> warning(Operator operator) throws SetupException {
        return Optional.of(operator.call("api", "GET", STATUS).findPath("risk"))
                .filter(JsonNode::isObject)
                .map(risk -> risk.path("message").asText() + "\n  fix: "
                        + risk.path("fix").asText());
    }
}
