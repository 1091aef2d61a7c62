package dev.vt.edge.supervisor;

import com.fasterxml.jackson.databind.DeserializationFeature;
import dev.vt.api.edge.EdgeCertificates;
import dev.vt.kernel.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificates of HTTP routes on disk, so that an edge can serve HTTPS before it reaches a server. {@code certificates.enc} is a
 * nonce and AES-256-GCM ciphertext under the random key in {@code certificates.key}; both have mode 0600. Used by one thread at a time.
 */
public final class CertificateStore {
    private static final Logger log = LoggerFactory.getLogger(CertificateStore.class);
    private static final int KEY_BYTES = 32;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final Path directory;
    private final Path file;
    private final Path keyFile;
    private final String clusterId;

    /** @param clusterId authenticated together with the content, so that another cluster's file fails to decrypt */
    public CertificateStore(Path directory, String clusterId) {
        this.directory = directory;
        this.file = directory.resolve("certificates.enc");
        this.keyFile = directory.resolve("certificates.key");
        this.clusterId = clusterId;
    }

    /**
     * Parses a document from a server, ignoring unknown fields.
     *
     * @throws IOException without the parser's message, which could quote a key
     */
    public static EdgeCertificates parse(InputStream json) throws IOException {
        try {
            return Json.MAPPER
                    .readerFor(EdgeCertificates.class)
                    .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .readValue(json);
        } catch (IOException e) {
            throw new IOException(
                    "invalid certificates document: " + e.getClass().getSimpleName());
        }
    }

    /** Empty if none are saved, or if they are damaged; the next server sends them again. */
    Optional<EdgeCertificates> load() {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            byte[] sealed = Files.readAllBytes(file);
            byte[] json = cipher(Cipher.DECRYPT_MODE, Files.readAllBytes(keyFile), sealed)
                    .doFinal(sealed, NONCE_BYTES, sealed.length - NONCE_BYTES);
            return Optional.of(parse(new ByteArrayInputStream(json)));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            log.warn("saved certificates are not usable file={} reason={}", file, e.toString());
            return Optional.empty();
        }
    }

    /** Saves the certificates durably. */
    public void save(EdgeCertificates certificates) throws IOException {
        if (certificates.certificates().isEmpty() && certificates.challenges().isEmpty()) {
            Files.deleteIfExists(file);
            return;
        }
        if (!Files.exists(keyFile) || Files.size(keyFile) != KEY_BYTES) {
            write(keyFile, random(KEY_BYTES));
        }
        byte[] nonce = random(NONCE_BYTES);
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, Files.readAllBytes(keyFile), nonce)
                    .doFinal(Json.bytes(certificates));
            write(
                    file,
                    ByteBuffer.allocate(NONCE_BYTES + sealed.length)
                            .put(nonce)
                            .put(sealed)
                            .array());
        } catch (GeneralSecurityException e) {
            throw new IOException("certificates could not be encrypted", e);
        }
    }

    /** @param nonce an array that starts with the nonce */
    private Cipher cipher(int mode, byte[] key, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
        cipher.updateAAD(clusterId.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    private static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new SecureRandom().nextBytes(bytes);
        return bytes;
    }

    /**
     * Writes atomically. The temporary file has mode 0600 and a unique name, because a successor process may share the
     * directory.
     */
    private void write(Path target, byte[] content) throws IOException {
        Path temporary = Files.createTempFile(directory, "certificates.", ".new");
        try {
            Files.write(temporary, content, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
