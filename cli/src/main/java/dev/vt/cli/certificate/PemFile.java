package dev.vt.cli.certificate;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.util.Base64;

/** Reads a file of certificates or a key as PEM text; the server checks the content. */
final class PemFile {
    private static final int MAX_BYTES = 60 << 10;
    private static final int DER_SEQUENCE = 0x30;

    private PemFile() {}

    /** @param name a path, or {@code -} for standard input */
    static String read(Session session, String name) throws IOException {
        byte[] bytes;
        if (name.equals("-")) {
            bytes = session.shell().in().readNBytes(MAX_BYTES + 1);
        } else {
            Path file = session.shell().workingDirectory().resolve(name);
            if (Files.isDirectory(file)) {
                throw refusal(
                        name + " is a directory",
                        "specify its files: --cert " + name + "/fullchain.pem --key " + name + "/privkey.pem");
            }
            try (InputStream in = Files.newInputStream(file)) {
                bytes = in.readNBytes(MAX_BYTES + 1);
            }
        }
        if (bytes.length > MAX_BYTES) {
            throw refusal(
                    name + " is larger than 60 KiB",
                    "pass only the certificate and its intermediates, not a bundle of root CAs");
        }
        return text(name, bytes);
    }

    static String text(String name, byte[] bytes) {
        // PEM is ASCII, so dropping zero bytes decodes UTF-16 of either byte order, with or without a BOM.
        String text = new String(bytes, StandardCharsets.UTF_8).replace("\0", "");
        if (text.contains("-----BEGIN ") || bytes.length == 0 || bytes[0] != DER_SEQUENCE) {
            return text;
        }
        try {
            CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(bytes));
            return "-----BEGIN CERTIFICATE-----\n" + Base64.getEncoder().encodeToString(bytes)
                    + "\n-----END CERTIFICATE-----\n";
        } catch (GeneralSecurityException notCertificates) {
            throw refusal(
                    name + " is binary, such as a PKCS #12 file or a DER key",
                    "convert it: openssl pkcs12 -in FILE -nodes -out both.pem, or openssl pkey -inform DER -in FILE -out key.pem");
        }
    }

    private static CliException refusal(String message, String fix) {
        return new CliException(CliError.usage("invalid_argument", message, fix));
    }
}
