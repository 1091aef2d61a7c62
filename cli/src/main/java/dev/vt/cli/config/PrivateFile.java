package dev.vt.cli.config;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.images.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes files with mode 0600, replacing them atomically and durably. */
final class PrivateFile {
    private PrivateFile() {}

    static void write(Path file, String text) {
        try {
            Path directory = file.toAbsolutePath().getParent();
            Files.createDirectories(directory);
            DurableFiles.write(file, text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new CliException(CliError.of(
                    "failure", 1, "invalid_argument", "cannot write " + file + ": " + e.getMessage(), null));
        }
    }
}
