package dev.vt.distribution.setup;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.backup.recovery.ClusterAccess;
import dev.vt.backup.recovery.RecoveryFile;
import dev.vt.control.server.launcher.LocalApi;
import dev.vt.kernel.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Restores the control plane into the server's empty data directory, once. */
record RestoredServer(Host host, RecoveryFile file, ClusterAccess access, boolean rehearsal) {
    private static final Path MARKER = Service.SERVER.dataDir().resolveSibling("restore.json");
    private static final Path READABLE_COPY = Path.of("/run/vt-recovery.json");

    /**
     * @param dataTime when the lost cluster last wrote to the store; null until the restore is complete
     * @param serverUrls of the lost servers; in the store, the restored server replaces them with its own
     */
    @JsonNaming(SnakeCaseStrategy.class)
    record Marker(
            String clusterId, boolean rehearsal, @Nullable String dataTime, List<String> serverUrls) {}

    Marker restore() throws IOException, InterruptedException, SetupException {
        Path dataDir = RoleSettings.of(Service.SERVER).path("data_dir", Service.SERVER.dataDir());
        Optional<Marker> earlier = Files.exists(MARKER) && Files.exists(dataDir.resolve("master.key"))
                ? Optional.of(Json.read(Files.readAllBytes(MARKER), Marker.class))
                : Optional.empty();
        String completed = earlier.map(Marker::dataTime).orElse(null);
        if (completed != null
                && earlier.get().clusterId().equals(file.clusterId())
                && earlier.get().rehearsal() == rehearsal) {
            return earlier.get();
        }
        if (completed != null
                || Files.exists(dataDir.resolve(earlier.isPresent() ? "ca.pem" : "master.key"))
                || Members.isEnrolled(Service.AGENT)) {
            throw new SetupException(
                    "this machine already has "
                            + (earlier.filter(Marker::rehearsal).isPresent() ? "a rehearsal" : "a cluster")
                            + "; nothing was changed",
                    "use a fresh machine; or disable vt-server, vt-agent and vt-edge, reboot, and move /etc/vt/*.toml and /var/lib/vt/{server,agent,edge} away");
        }
        if (!rehearsal) {
            requireOriginalGone();
            if (file.store().path() instanceof String directory) {
                boolean _ = BackupFlags.openDirectory(host, directory);
            }
        }
        String dataTime = lastWrite();
        mark(null);
        String user = Service.SERVER.user();
        host.run("install", "-d", "-m700", "-o", user, "-g", user, dataDir.toString());
        // With this file, the command discards what an interrupted run has left.
        host.run(
                "runuser",
                "-u",
                user,
                "--",
                "touch",
                dataDir.resolve("recovering").toString());
        runRestore(dataDir);
        host.write(Service.SERVER.configFile(), settings().text().getBytes(StandardCharsets.UTF_8), user);
        host.write(FirstMachine.completionMarker(dataDir), new byte[0], "root");
        return mark(dataTime);
    }

    private Marker mark(@Nullable String dataTime) throws IOException {
        Marker marker = new Marker(file.clusterId(), rehearsal, dataTime, access.serverUrls());
        host.write(MARKER, Json.bytes(marker), "root");
        return marker;
    }

    /** Two clusters with the same identity would overwrite each other's backups. */
    private void requireOriginalGone() throws InterruptedException, SetupException {
        for (String url : access.serverUrls()) {
            if (LocalApi.answers(url, access.caPem())) {
                throw new SetupException(
                        "the cluster is still running at " + url + "; nothing was changed",
                        "to test the backups, repeat the command with --rehearse; to move the cluster, switch it off first");
            }
        }
    }

    private String lastWrite() throws IOException, SetupException {
        try (ObjectStore store = file.openStore(Clock.systemUTC())) {
            return store.list("control-plane/" + file.clusterId() + "/log/").stream()
                    .map(ObjectStore.Entry::modified)
                    .max(Comparator.naturalOrder())
                    .orElseThrow(() -> new SetupException(
                            "the store has no backup of the control plane",
                            "on the original cluster: vt cluster backups status"))
                    .truncatedTo(ChronoUnit.SECONDS)
                    .toString();
        }
    }

    /** It has no time limit of its own, because that depends on the size of the images. Each request to the store has one. */
    private void runRestore(Path dataDir) throws IOException, InterruptedException, SetupException {
        host.step("Restoring the control plane from " + file.store().location());
        host.write(READABLE_COPY, file.text().getBytes(StandardCharsets.UTF_8), Service.SERVER.user());
        try {
            ProcessBuilder command = new ProcessBuilder(
                    "runuser",
                    "-u",
                    Service.SERVER.user(),
                    "--",
                    Host.VT,
                    "server",
                    "restore",
                    "--data-dir=" + dataDir,
                    "--recovery-file=" + READABLE_COPY);
            if (rehearsal) {
                command.command().add("--rehearse");
            }
            command.environment().keySet().retainAll(Set.of("PATH"));
            command.environment().put("LANG", "C.UTF-8");
            Process process = command.directory(Path.of("/").toFile())
                    .redirectErrorStream(true)
                    .start();
            try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
                output.lines()
                        .filter(line -> !line.matches("(next:|then:|\\S+ INFO) .*"))
                        .forEach(line -> host.step("  " + line));
            }
            if (process.waitFor() != 0) {
                throw new SetupException(
                        "the control plane was not restored", "correct the cause above and repeat the command");
            }
        } finally {
            Files.deleteIfExists(READABLE_COPY);
        }
    }

    private RoleSettings settings() throws IOException, SetupException {
        RoleSettings base = RoleSettings.of(Service.SERVER);
        RoleSettings named = access.domain().isEmpty() ? base : base.withDefault("domain", access.domain());
        return access.acme() && !rehearsal
                ? named.withDefault("acme", true).withDefault("acme_challenge_dir", Service.CHALLENGE_DIR.toString())
                : named;
    }
}
