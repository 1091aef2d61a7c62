package dev.vt.cli.vm;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.output.Text;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns a local file or a URL into an image of the cluster. The server downloads a URL. */
final class DiskImports {
    private static final String PATH = "/v1/disk-imports";
    /** A request must finish within the timeout, also on a slow link. */
    private static final int PART_BYTES = 4 << 20;
    /** Runs of zeros are not sent. This bounds one request's share of them, so that the progress stays current. */
    private static final long MAX_ZEROS = 256L << 20;

    /** The image, and the settings that its disk needs or its OVA suggests. */
    record Result(
            String image,
            String sha256,
            @Nullable Long diskBytes,
            @Nullable String firmware,
            @Nullable Long cpuMillis,
            @Nullable Long memoryBytes) {}

    private record State(
            String status,
            String fileName,
            @Nullable Long sizeBytes,
            long receivedBytes,
            long percent,
            @Nullable Result result) {}

    private DiskImports() {}

    /** Returns whether the text is a URL or names a local file, and so is not an image reference. */
    static boolean isSource(Session session, String text) {
        return isUrl(text) || Files.exists(session.shell().workingDirectory().resolve(text));
    }

    private static boolean isUrl(String text) {
        return text.matches("(?s)[a-zA-Z][a-zA-Z0-9+]*://.*");
    }

    /** Returns the reference of an image that holds the ISO. */
    static String iso(Session session, String source, @Nullable String sha256) {
        return run(session, "iso", source, sha256).image();
    }

    static Result disk(Session session, String source, @Nullable String sha256) {
        return run(session, "disk", source, sha256);
    }

    private static Result run(Session session, String kind, String source, @Nullable String sha256) {
        Map<String, Object> body = new LinkedHashMap<>(Map.of("kind", kind));
        if (sha256 != null) {
            body.put("sha256", sha256.replaceFirst("^sha256:", ""));
        }
        Path file = isUrl(source) ? null : file(session, source);
        if (file == null) {
            body.put("url", source);
        } else {
            body.put("file_name", String.valueOf(file.getFileName()));
            body.put("size_bytes", file.toFile().length());
        }
        // The rest of a URL may be a secret.
        String activity = "importing " + (file == null ? "from a URL" : source);
        try (DiskTransfer transfer = new DiskTransfer(
                session,
                PATH,
                session.api().mutate("POST", PATH, body, session.shell().keys().get(), activity),
                activity)) {
            if (file != null) {
                upload(session, transfer, file, activity);
            }
            State state = transfer.poll().as(State.class);
            for (; state.result() == null; state = transfer.poll().as(State.class)) {
                show(transfer, state, file == null ? "downloading" : "uploading");
            }
            transfer.finishSteps();
            transfer.succeeded();
            Result result = Objects.requireNonNull(state.result());
            session.note("imported " + Text.safe(state.fileName()) + ", SHA-256 " + Text.safe(result.sha256())
                    + (sha256 == null ? "" : " (verified)"));
            return result;
        }
    }

    private static void show(DiskTransfer transfer, State state, String verb) {
        Long size = state.sizeBytes();
        if (!state.status().equals("receiving")) {
            transfer.show(state.status(), state.percent());
        } else if (size != null) {
            transfer.show(
                    verb + " " + state.fileName() + " (" + Text.roundedSize(size) + ")",
                    100 * state.receivedBytes() / Math.max(1, size));
        } else if (state.receivedBytes() > 0) {
            transfer.show(verb + " " + state.fileName() + " (size unknown)", 0);
        }
    }

    private static Path file(Session session, String source) {
        Path file = session.shell().workingDirectory().resolve(source);
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw invalid(
                    source + (Files.exists(file) ? " is not a readable regular file" : " does not exist"),
                    Files.exists(file)
                            ? "for a device, copy it first: qemu-img convert -O qcow2 DEVICE disk.qcow2"
                            : "check the path");
        }
        if (file.toFile().length() == 0) {
            throw invalid(source + " is empty", "download or export the file again");
        }
        return file;
    }

    /** Continues wherever the server reports that it is, so a part that was lost or not accepted is sent again. */
    private static void upload(Session session, DiskTransfer transfer, Path path, String activity) {
        byte[] buffer = new byte[PART_BYTES];
        byte[] zeros = new byte[PART_BYTES];
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            long size = file.length();
            for (long offset = 0; offset < size; ) {
                file.seek(offset);
                long skipped = 0;
                int length = 0;
                while (length == 0 && skipped < MAX_ZEROS && offset + skipped < size) {
                    length = (int) Math.min(PART_BYTES, size - offset - skipped);
                    file.readFully(buffer, 0, length);
                    if (Arrays.equals(buffer, 0, length, zeros, 0, length)) {
                        skipped += length;
                        length = 0;
                    }
                }
                String part = transfer.path() + "/parts?offset=" + offset + "&zeros=" + skipped;
                byte[] bytes = length == PART_BYTES ? buffer : Arrays.copyOf(buffer, length);
                State state = transfer.checked(session.api().upload(part, bytes, activity))
                        .as(State.class);
                show(transfer, state, "uploading");
                offset = state.receivedBytes();
            }
        } catch (IOException e) {
            throw invalid("cannot read " + path + ": " + e.getMessage(), "check the file");
        }
    }

    private static CliException invalid(String message, String fix) {
        return new CliException(CliError.usage("invalid_argument", message, fix));
    }
}
