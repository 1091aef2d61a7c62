package dev.vt.control.server.launcher;

import dev.vt.images.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;

/**
 * The file {@code joining.key} in the data directory: the key for which a joining server requests a certificate. It
 * exists from before the request until the join completes, so that an interrupted join can be repeated.
 */
final class JoiningKey {
    private static final String NAME = "joining.key";

    private JoiningKey() {}

    /** Whether a join was started and not completed. */
    static boolean exists(Path dataDir) {
        return Files.exists(dataDir.resolve(NAME));
    }

    /** Loads the key pair, or creates it on the first call. */
    static KeyPair of(Path dataDir) throws IOException, GeneralSecurityException {
        Path file = dataDir.resolve(NAME);
        if (Files.exists(file)) {
            List<byte[]> parts = Files.readAllLines(file, StandardCharsets.US_ASCII).stream()
                    .map(Base64.getDecoder()::decode)
                    .toList();
            KeyFactory keys = KeyFactory.getInstance("EC");
            return new KeyPair(
                    keys.generatePublic(new X509EncodedKeySpec(parts.getFirst())),
                    keys.generatePrivate(new PKCS8EncodedKeySpec(parts.getLast())));
        }
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair pair = generator.generateKeyPair();
        Path next = dataDir.resolve(NAME + ".new");
        Files.deleteIfExists(next);
        Files.createFile(next, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.write(
                next,
                List.of(
                        Base64.getEncoder().encodeToString(pair.getPublic().getEncoded()),
                        Base64.getEncoder().encodeToString(pair.getPrivate().getEncoded())),
                StandardCharsets.US_ASCII);
        DurableFiles.publish(next, file);
        return pair;
    }

    static void forget(Path dataDir) throws IOException {
        Files.deleteIfExists(dataDir.resolve(NAME));
    }
}
