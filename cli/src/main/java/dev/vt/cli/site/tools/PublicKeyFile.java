package dev.vt.cli.site.tools;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads an OpenSSH public key from a file. Whatever else the file holds, such as a private key, is never sent to the server. */
final class PublicKeyFile {
    static final int MAX_BYTES = 64 * 1024;

    private PublicKeyFile() {}

    /** Returns the key as one line. Accepts a byte order mark, UTF-16 as PowerShell writes it, any line ending, and comment lines. */
    static String parse(byte[] content) {
        boolean utf16 = content.length > 1 && (content[0] & 0xfe) == 0xfe;
        String text =
                new String(content, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8).replace("\uFEFF", "");
        if (text.contains("PRIVATE KEY") || text.startsWith("PuTTY-User-Key-File")) {
            throw invalid("the file holds a private key", "pass the public key, whose file name ends with .pub");
        }
        if (text.contains("BEGIN SSH2 PUBLIC KEY")) {
            throw invalid("the key is in the RFC 4716 format", "convert it: ssh-keygen -i -f FILE > key.pub");
        }
        List<String> lines = text.lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .toList();
        if (lines.isEmpty() || !lines.getFirst().matches("(?s)(ssh|ecdsa|sk)-\\S+\\s+\\S.*")) {
            throw invalid(
                    "the file does not start with an OpenSSH public key",
                    "create one with ssh-keygen -t ed25519, and pass ~/.ssh/id_ed25519.pub");
        }
        if (lines.size() > 1) {
            throw invalid("the file has " + lines.size() + " lines", "add one key at a time, each on a single line");
        }
        return lines.getFirst().replaceAll("\\s+", " ");
    }

    private static CliException invalid(String message, String fix) {
        return new CliException(CliError.usage("invalid_argument", message, fix));
    }
}
