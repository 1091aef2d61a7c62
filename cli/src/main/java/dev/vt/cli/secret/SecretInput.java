package dev.vt.cli.secret;

import dev.vt.cli.core.SecretPrompt;
import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.manifest.secrets.SecretBundle;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads one secret value from standard input, a file or a prompt. */
final class SecretInput {
    /** U+FFFD stands for bytes that are not UTF-8: binary data that happens to end in a newline is not a line. */
    private static final Pattern ONE_LINE = Pattern.compile("[\\t\\P{Cc}&&[^\uFFFD]]*+(\r?\n)");

    private SecretInput() {}

    /** @param raw true: also keep the newline that {@code echo} adds to a single line */
    static byte[] standardInput(Session session, boolean raw) throws IOException {
        byte[] value = readBounded(session, "-", SecretBundle.MAX_VALUE_BYTES);
        return raw ? value : Arrays.copyOf(value, value.length - lineEnding(value));
    }

    /** Returns the file byte for byte. */
    static byte[] file(Session session, String key, String path, boolean raw) throws IOException {
        byte[] value = readBounded(session, path, SecretBundle.MAX_VALUE_BYTES);
        if (!raw && lineEnding(value) > 0) {
            session.err()
                    .println("warning: the value of " + key + " ends with the file's newline; " + key
                            + "=- with the file on standard input drops it, and --raw silences this warning");
        }
        return value;
    }

    static byte[] prompt(Session session, String key) {
        return SecretPrompt.read(session, key + ": ")
                .orElseThrow(() -> new CliException(CliError.usage(
                        "confirmation_required",
                        "no terminal to prompt for the value of " + key,
                        "printf %s VALUE | vt secrets set " + key + "=-")))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** @param from a path, or {@code -} for standard input */
    static byte[] readBounded(Session session, String from, int maxBytes) throws IOException {
        byte[] bytes =
                from.equals("-") ? session.shell().in().readNBytes(maxBytes + 1) : head(session, from, maxBytes + 1);
        if (bytes.length > maxBytes) {
            throw new CliException(CliError.usage(
                    "secrets_invalid",
                    (from.equals("-") ? "standard input" : from) + " is larger than " + (maxBytes >> 10) + " KiB",
                    "keep large files in the image or on a volume"));
        }
        return bytes;
    }

    private static byte[] head(Session session, String from, int length) throws IOException {
        Path file = session.shell().workingDirectory().resolve(from);
        if (Files.isDirectory(file)) {
            throw new CliException(CliError.usage("invalid_argument", from + " is a directory", "specify a file"));
        }
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(length);
        }
    }

    /** Returns the length of the line ending if the value is one terminated line of text, else 0. */
    private static int lineEnding(byte[] value) {
        Matcher line = ONE_LINE.matcher(new String(value, StandardCharsets.UTF_8));
        return line.matches() ? line.group(1).length() : 0;
    }
}
