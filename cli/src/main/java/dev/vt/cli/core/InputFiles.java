package dev.vt.cli.core;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the text files that users pass to commands. The size is bounded, so a wrong file cannot exhaust the heap. */
public final class InputFiles {
    /** The limit for keys, tokens, request bodies and configuration files. */
    public static final int MAX_BYTES = 1 << 20;

    private InputFiles() {}

    /** @param name a path, or {@code -} for standard input */
    public static String text(Session session, String name) throws IOException {
        return name.equals("-")
                ? decode(bounded(session.shell().in(), "standard input", MAX_BYTES))
                : text(session.shell().workingDirectory().resolve(name));
    }

    /** Returns the file as UTF-8 text without a byte order mark. */
    public static String text(Path file) throws IOException {
        return decode(bytes(file, MAX_BYTES));
    }

    /** @throws CliException if the path is a directory or the file is larger than {@code maxBytes} */
    public static byte[] bytes(Path file, int maxBytes) throws IOException {
        try (InputStream in = open(file)) {
            return bounded(in, file.toString(), maxBytes);
        }
    }

    /**
     * Opens a file of any size, for a caller that processes it piece by piece.
     *
     * @param name a path, or {@code -} for standard input
     */
    public static InputStream open(Session session, String name) throws IOException {
        return name.equals("-")
                ? session.shell().in()
                : open(session.shell().workingDirectory().resolve(name));
    }

    private static InputStream open(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new CliException(CliError.usage("invalid_argument", file + " is a directory", "specify a file"));
        }
        return Files.newInputStream(file);
    }

    private static byte[] bounded(InputStream in, String name, int maxBytes) throws IOException {
        byte[] bytes = in.readNBytes(maxBytes + 1);
        if (bytes.length > maxBytes) {
            throw new CliException(CliError.usage(
                    "invalid_argument",
                    name + " is larger than " + (maxBytes >> 10) + " KiB",
                    "check that this is the right file"));
        }
        return bytes;
    }

    private static String decode(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }
}
