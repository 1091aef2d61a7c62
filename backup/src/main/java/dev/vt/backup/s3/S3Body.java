package dev.vt.backup.s3;

import dev.vt.kernel.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The content of a request.
 *
 * @param sha256 in lower-case hexadecimal
 * @param md5 in base64; a bucket with Object Lock refuses an upload without it
 */
public record S3Body(
        BodyPublisher content, String sha256, @Nullable String md5) {
    public static final S3Body NONE = new S3Body(BodyPublishers.noBody(), Digests.sha256Hex(new byte[0]), null);

    public static S3Body of(byte[] bytes) {
        return new S3Body(
                BodyPublishers.ofByteArray(bytes),
                Digests.sha256Hex(bytes),
                Base64.getEncoder().encodeToString(newMd5().digest(bytes)));
    }

    public static S3Body of(Path file) throws IOException {
        MessageDigest sha256 = Digests.newSha256();
        MessageDigest md5 = newMd5();
        try (InputStream in = new DigestInputStream(new DigestInputStream(Files.newInputStream(file), sha256), md5)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return new S3Body(
                BodyPublishers.ofFile(file),
                HexFormat.of().formatHex(sha256.digest()),
                Base64.getEncoder().encodeToString(md5.digest()));
    }

    private static MessageDigest newMd5() {
        try {
            return MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has MD5", e);
        }
    }
}
