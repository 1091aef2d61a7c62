package dev.vt.cli.site.file;

import dev.vt.cli.core.Session;
import dev.vt.cli.download.TransferProgress;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.output.Text;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Uploads a file for a job. A part that fails is sent again, to another server if necessary. */
public final class Uploads {
    private static final int MAX_PARTS = 10_000;
    private static final int MAX_PART_BYTES = 8 << 20;
    /** A request must finish within a minute, also on a slow link. */
    private static final int MIN_PART_BYTES = 4 << 20;

    private Uploads() {}

    /** Resolves a file argument, and fails unless the file can be uploaded. */
    public static Path check(Session session, Path argument) {
        Path file = session.shell().workingDirectory().resolve(argument);
        if (Files.isDirectory(file)) {
            throw invalid(argument + " is a directory", "create an archive of it: tar -czf site.tar.gz -C DIRECTORY .");
        }
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw invalid(argument + " does not exist or is not a readable file", "check the path");
        }
        long size = file.toFile().length();
        if (size == 0) {
            throw invalid(argument + " is empty", "create or download the file again");
        }
        if (size > (long) MAX_PARTS * MAX_PART_BYTES) {
            throw invalid(
                    argument + " is larger than the limit of " + Text.roundedSize((long) MAX_PARTS * MAX_PART_BYTES),
                    "copy the uploads separately over SFTP");
        }
        return file;
    }

    /** Returns the id of the upload. */
    public static String send(Session session, Path argument) {
        Path file = check(session, argument);
        String name = String.valueOf(file.getFileName());
        String path = session.target().orgPath() + "/site-uploads";
        long size = file.toFile().length();
        int partBytes = Math.clamp(Math.ceilDiv(size, MAX_PARTS), MIN_PART_BYTES, MAX_PART_BYTES);
        session.note("uploading " + Text.safe(name) + " (" + Text.roundedSize(size) + ")");
        TransferProgress progress = new TransferProgress(session, "uploaded");
        List<String> parts = new ArrayList<>();
        try (InputStream in = Files.newInputStream(file)) {
            for (byte[] part = in.readNBytes(partBytes); part.length > 0; part = in.readNBytes(partBytes)) {
                parts.add(session.api()
                        .upload(path + "/parts", part, "uploading " + name)
                        .str("id"));
                progress.add(part.length);
            }
        } catch (IOException e) {
            throw invalid("cannot read " + argument + ": " + e.getMessage(), "check the file");
        }
        return session.api()
                .query(path, Map.of("name", name, "parts", parts), "uploading " + name)
                .str("id");
    }

    private static CliException invalid(String message, String fix) {
        return new CliException(CliError.usage("invalid_argument", message, fix));
    }
}
