package dev.vt.cli.download;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.Http;
import dev.vt.cli.output.Text;
import dev.vt.kernel.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags of a command that downloads a file. The file is private to the user, and appears only when it is complete. */
public final class DownloadTarget {
    /** The host dumps the whole database before it sends the first byte. */
    private static final Duration READ_TIMEOUT = Duration.ofHours(1);

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "Where to write, or - for stdout (default: a new file in the current directory)")
    private @Nullable String file;

    @Option(names = "--overwrite", description = "Replace the file if it exists")
    private boolean overwrite;

    /**
     * What the server has announced about a file.
     *
     * @param progress receives the percentage that has arrived
     */
    public record Expected(long bytes, String sha256, LongConsumer progress) {}

    /** Downloads, and prints the result. */
    public void save(Session session, String path, String defaultName, String activity) {
        save(session, path, defaultName, activity, null);
    }

    /** Like the other {@code save}, but fails unless the content is the expected one. */
    public void save(Session session, String path, String defaultName, String activity, @Nullable Expected expected) {
        if ("-".equals(file)) {
            copy(session, path, session.out(), activity, expected);
            if (session.out().checkError()) {
                throw unwritable("stdout", "it was closed, or the disk is full");
            }
            return;
        }
        Path target = target(session, defaultName);
        long size = copyAtomically(session, path, target, activity, expected);
        Map<String, Object> item = new LinkedHashMap<>(Map.of("file", target.toString(), "size_bytes", size));
        String checksum = "";
        if (expected != null) {
            item.put("sha256", expected.sha256());
            checksum = ", SHA-256 " + expected.sha256() + " (verified)";
        }
        if (session.globals().isJson()) {
            session.print("vt.download/v1", "item", item);
        } else {
            session.out()
                    .println("wrote " + Text.safe(target.toString()) + " (" + Text.roundedSize(size) + ")" + checksum);
        }
    }

    /** Fails if the file cannot be written. For commands that wait a long time before the download. */
    public void check(Session session, String defaultName) {
        if (!"-".equals(file)) {
            target(session, defaultName);
        }
    }

    private Path target(Session session, String defaultName) {
        String name = file == null ? defaultName : file;
        Path target = session.shell().workingDirectory().resolve(name).toAbsolutePath();
        if (Files.isDirectory(target)) {
            target = target.resolve(defaultName);
        }
        if (Files.exists(target) && (!overwrite || !Files.isRegularFile(target))) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    target + " already exists",
                    "add --overwrite, or choose another name with --file"));
        }
        Path directory = target.resolveSibling(".");
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw unwritable(target.toString(), "its directory does not exist or is not writable");
        }
        return target;
    }

    private static long copyAtomically(
            Session session, String path, Path target, String activity, @Nullable Expected expected) {
        try {
            Path partial = Files.createTempFile(target.resolveSibling("."), ".vt-download-", ".partial");
            try {
                long size;
                try (OutputStream out = Files.newOutputStream(partial)) {
                    size = copy(session, path, out, activity, expected);
                }
                Files.move(partial, target, StandardCopyOption.ATOMIC_MOVE);
                return size;
            } finally {
                Files.deleteIfExists(partial);
            }
        } catch (IOException e) {
            throw unwritable(target.toString(), String.valueOf(e.getMessage()));
        }
    }

    private static long copy(
            Session session, String path, OutputStream out, String activity, @Nullable Expected expected) {
        MessageDigest hash = Digests.newSha256();
        long bytes = 0;
        TransferProgress progress = new TransferProgress(session, "downloaded");
        byte[] buffer = new byte[64 << 10];
        try (Http.Response response = session.api().download(path, READ_TIMEOUT, activity)) {
            InputStream in = response.body();
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                write(out, buffer, count);
                bytes += count;
                if (expected == null) {
                    progress.add(count);
                } else {
                    hash.update(buffer, 0, count);
                    expected.progress().accept(100 * bytes / Math.max(1, expected.bytes()));
                }
            }
        } catch (IOException e) {
            CliError lost =
                    CliError.network("the download stopped after " + Text.roundedSize(bytes) + ": " + e.getMessage());
            throw new CliException(
                    (session.shell().interrupts().raised() ? CliError.interrupted() : lost).during(activity));
        }
        if (expected != null && !expected.sha256().equals(HexFormat.of().formatHex(hash.digest()))) {
            throw new CliException(CliError.of(
                            "failure",
                            1,
                            "checksum_mismatch",
                            "the download does not match its SHA-256 checksum",
                            "try again")
                    .during(activity));
        }
        return bytes;
    }

    private static void write(OutputStream out, byte[] buffer, int count) {
        try {
            out.write(buffer, 0, count);
        } catch (IOException e) {
            throw unwritable("the file", String.valueOf(e.getMessage()));
        }
    }

    private static CliException unwritable(String what, String cause) {
        return new CliException(CliError.usage(
                "invalid_argument", "cannot write " + what + ": " + cause, "choose another place with --file"));
    }
}
