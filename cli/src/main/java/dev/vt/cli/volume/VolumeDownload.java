package dev.vt.cli.volume;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.VtCommand;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.exec.ExecOptions;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import dev.vt.cli.rollout.StatusWait;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves the files of a volume as a tar archive, from a temporary snapshot. */
public final class VolumeDownload {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** The server fails a snapshot after 10 minutes on its node. */
    private static final int MAX_POLLS = 2400;

    private record Snapshot(String id, String status) {}

    private VolumeDownload() {}

    /**
     * The file exists afterwards only if it is complete.
     *
     * @param reason for a protected environment
     */
    public static void save(Session session, String volumeId, String name, Path file, @Nullable String reason)
            throws IOException, InterruptedException {
        String org = session.target().orgPath();
        String activity = "downloading volume " + name;
        session.note(activity);
        Map<String, String> note = Map.of("note", "temporary, for a download");
        Snapshot snapshot = session.api()
                .mutate(
                        "POST",
                        org + "/volumes/" + volumeId + "/snapshots",
                        note,
                        session.shell().keys().get(),
                        activity)
                .get("resource")
                .as(Snapshot.class);
        String path = org + "/snapshots/" + snapshot.id();
        try {
            await(session, path, name);
            Map<String, String> body = reason == null ? Map.of() : Map.of("reason", reason);
            receive(
                    session,
                    session.api()
                            .raw(
                                    "POST",
                                    path + "/download",
                                    body,
                                    session.shell().keys().get(),
                                    activity),
                    file,
                    name);
        } finally {
            try {
                session.api()
                        .mutate("DELETE", path, null, session.shell().keys().get(), "deleting the temporary snapshot");
            } catch (CliException e) {
                session.err()
                        .println("warning: the temporary snapshot remains; delete it: "
                                + session.hint("vt volumes snapshots delete " + snapshot.id()));
            }
        }
    }

    private static void await(Session session, String path, String name) {
        for (int polls = 0; ; polls++) {
            Doc item = session.api().get(path, "reading the snapshot of volume " + name);
            String status = item.as(Snapshot.class).status();
            if (status.equals("succeeded")) {
                return;
            }
            if (status.equals("failed") || polls == MAX_POLLS) {
                throw failure(name, "has no snapshot: " + String.join("; ", StatusWait.reasons(item, status)));
            }
            if (!session.pause(POLL_INTERVAL)) {
                throw new CliException(CliError.interrupted());
            }
        }
    }

    private static void receive(Session session, Doc grant, Path file, String name)
            throws IOException, InterruptedException {
        // A temporary file is readable only by its owner.
        Path partial = Files.createTempFile(file.toAbsolutePath().getParent(), ".download-", "");
        try {
            try (OutputStream out = Files.newOutputStream(partial)) {
                if (ExecOptions.save(session, grant, out) != 0) {
                    throw failure(name, "could not be read on its node");
                }
            }
            Files.move(partial, file);
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    private static CliException failure(String name, String problem) {
        return new CliException(CliError.of(
                "transient", 6, "unavailable", "volume " + name + " " + problem, "vt volumes describe " + name));
    }

    /** {@code vt volumes download}. */
    @Command(
            name = "download",
            description = "Save the files of a volume as a tar archive, while its process keeps running")
    @SuppressWarnings("NullAway.Init")
    static final class Download extends VtCommand {
        private record Volume(String id, String name) {}

        @Parameters(index = "0", paramLabel = "VOLUME", description = "Volume name or ID")
        private String volume;

        @Parameters(index = "1", paramLabel = "FILE", description = "Archive to create")
        private String file;

        @Option(
                names = "--reason",
                paramLabel = "TEXT",
                description = "Reason to record in the audit log; required in protected environments")
        private @Nullable String reason;

        @Override
        protected int run(Session session) throws IOException, InterruptedException {
            Path path = session.shell().workingDirectory().resolve(file).toAbsolutePath();
            if (Files.exists(path) || !Files.isDirectory(Objects.requireNonNull(path.getParent()))) {
                throw usage(file + " must be a new file in an existing directory");
            }
            Volume found = VolumeCommands.find(session, volume).as(Volume.class);
            save(session, found.id(), found.name(), path, reason);
            long bytes = Files.size(path);
            if (globals.isJson()) {
                session.print(
                        "vt.volume_download/v1",
                        "download",
                        Map.of("volume_id", found.id(), "file", path.toString(), "size_bytes", bytes));
            } else {
                session.out()
                        .println(Text.safe(
                                "OK  saved volume " + found.name() + " to " + file + " (" + Text.size(bytes) + ")"));
            }
            return 0;
        }
    }
}
