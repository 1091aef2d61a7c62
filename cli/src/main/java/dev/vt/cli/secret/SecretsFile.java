package dev.vt.cli.secret;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.output.Text;
import dev.vt.manifest.dotenv.Dotenv;
import dev.vt.manifest.dotenv.DotenvException;
import dev.vt.manifest.secrets.SecretBundle;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** Reads a {@code .env} file or a file in the delivery format. Errors and warnings name lines and keys, never values. */
public final class SecretsFile {
    private static final int MAX_BYTES = 1 << 20;

    private SecretsFile() {}

    /** @param from a path, or {@code -} for standard input */
    public static Map<String, byte[]> read(Session session, String from) throws IOException {
        byte[] bytes = SecretInput.readBounded(session, from, MAX_BYTES);
        // A byte order mark must not turn the delivery format into a .env file, whose values are not decoded.
        String start = new String(bytes, StandardCharsets.UTF_8).replaceAll("[\\x00\uFEFF\uFFFD]", "");
        return start.stripLeading().startsWith(SecretBundle.HEADER) ? delivered(bytes) : dotenv(session, bytes);
    }

    private static Map<String, byte[]> delivered(byte[] file) {
        return switch (SecretBundle.parse(file)) {
            case SecretBundle.Result.Accepted(SecretBundle bundle) -> {
                Map<String, byte[]> entries = new TreeMap<>();
                bundle.values().forEach((key, value) -> entries.put(key, value.reveal()));
                yield entries;
            }
            case SecretBundle.Result.Rejected(var findings) ->
                throw invalid(findings.getFirst().line(), findings.getFirst().message(), "correct the file");
        };
    }

    private static Map<String, byte[]> dotenv(Session session, byte[] file) {
        Dotenv dotenv;
        try {
            dotenv = Dotenv.parse(file);
        } catch (DotenvException e) {
            throw invalid(e.line(), String.valueOf(e.getMessage()), e.fix());
        }
        dotenv.warnings()
                .forEach(warning ->
                        session.err().println("warning: line " + warning.line() + ": " + Text.safe(warning.message())));
        Map<String, byte[]> entries = new TreeMap<>();
        dotenv.values().forEach((key, value) -> entries.put(key, value.getBytes(StandardCharsets.UTF_8)));
        return entries;
    }

    private static CliException invalid(int line, String message, String fix) {
        return new CliException(CliError.usage("secrets_invalid", "line " + line + ": " + message, fix));
    }
}
