package dev.vt.identity;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Set;

/**
 * The files of a machine's identity in its data directory, all with mode 0600: {@code key.pem},
 * {@code certificate.pem}, {@code ca.pem}, {@code next-key.pem} during a renewal, and {@code enrolling-key.pem} during
 * an enrollment. Used by one thread at a time.
 */
public record MemberFiles(Path directory) {
    private static final String CURVE = "secp256r1";

    /** A certificate and its private key. */
    public record KeyAndCertificate(PrivateKey key, X509Certificate certificate) {
        @Override
        public String toString() {
            return "KeyAndCertificate[" + certificate.getSubjectX500Principal() + " until " + certificate.getNotAfter()
                    + "]";
        }
    }

    /** The file with the cluster CA. During a rotation it holds two, with the issuing CA first. */
    Path authority() {
        return directory.resolve("ca.pem");
    }

    Path certificate() {
        return directory.resolve("certificate.pem");
    }

    Path key() {
        return directory.resolve("key.pem");
    }

    Path nextKey() {
        return directory.resolve("next-key.pem");
    }

    private Path enrollingKey() {
        return directory.resolve("enrolling-key.pem");
    }

    /**
     * Loads the active identity, and completes a renewal that was interrupted after its certificate was saved.
     *
     * @throws IdentityException if the files are damaged or no key matches the certificate
     */
    public KeyAndCertificate load() {
        try {
            X509Certificate certificate = readCertificate();
            PrivateKey key = privateKey(Files.readAllBytes(key()));
            if (isPair(key, certificate)) {
                return new KeyAndCertificate(key, certificate);
            }
            if (Files.exists(nextKey())) {
                PrivateKey next = privateKey(Files.readAllBytes(nextKey()));
                if (isPair(next, certificate)) {
                    move(nextKey(), key());
                    return new KeyAndCertificate(next, certificate);
                }
            }
            throw new IdentityException("no key in " + directory + " matches the certificate", null);
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IdentityException("cannot read the identity in " + directory, e);
        }
    }

    X509Certificate readCertificate() {
        try {
            return parse(pem(Files.readAllBytes(certificate()), "CERTIFICATE"));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IdentityException("cannot read the certificate in " + directory, e);
        }
    }

    List<X509Certificate> loadAuthorities() {
        try {
            List<X509Certificate> found = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(authority())))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
            if (found.isEmpty()) {
                throw new IdentityException("no certificate in " + authority(), null);
            }
            return found;
        } catch (IOException | GeneralSecurityException e) {
            throw new IdentityException("cannot read the CA certificate in " + directory, e);
        }
    }

    void saveAuthorities(List<X509Certificate> certificates) {
        try {
            StringBuilder all = new StringBuilder();
            for (X509Certificate each : certificates) {
                all.append(text("CERTIFICATE", each.getEncoded()));
            }
            write(authority(), all.toString());
        } catch (IOException | GeneralSecurityException e) {
            throw new IdentityException("cannot save the CA certificate in " + directory, e);
        }
    }

    /**
     * Returns the key for a renewal: that of an unanswered attempt, or a new one. The key is saved before it is
     * returned.
     */
    KeyPair nextKeyPair() {
        return loadOrCreate(nextKey());
    }

    /**
     * Returns whether an enrollment was interrupted. If the servers issued a certificate, they return it again for the
     * same key.
     *
     * @throws IdentityException if the key cannot be read
     */
    public boolean isEnrolling() {
        try {
            return Files.exists(enrollingKey())
                    && !(Files.exists(certificate())
                            && isPair(privateKey(Files.readAllBytes(enrollingKey())), readCertificate()));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IdentityException("cannot read the enrollment key in " + directory, e);
        }
    }

    /**
     * Returns the key for an enrollment: that of an interrupted attempt, or a new one. The key is saved before it is
     * returned.
     */
    KeyPair enrollingKeyPair() {
        if (!isEnrolling()) {
            enrolled();
        }
        return loadOrCreate(enrollingKey());
    }

    /** Deletes the enrollment key. Call it after the identity has been saved. */
    public void enrolled() {
        try {
            Files.deleteIfExists(enrollingKey());
        } catch (IOException e) {
            throw new IdentityException("cannot remove the enrollment key from " + directory, e);
        }
    }

    private static KeyPair loadOrCreate(Path file) {
        try {
            if (Files.exists(file)) {
                byte[] kept = Files.readAllBytes(file);
                PublicKey publicKey =
                        KeyFactory.getInstance("EC").generatePublic(new X509EncodedKeySpec(pem(kept, "PUBLIC KEY")));
                return new KeyPair(publicKey, privateKey(kept));
            }
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(CURVE));
            KeyPair made = generator.generateKeyPair();
            write(
                    file,
                    text("PRIVATE KEY", made.getPrivate().getEncoded())
                            + text("PUBLIC KEY", made.getPublic().getEncoded()));
            return made;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new IdentityException("cannot create a key in " + file.getParent(), e);
        }
    }

    /**
     * Activates a renewed certificate.
     *
     * @throws IdentityException if it does not match the next key, or cannot be written
     */
    KeyAndCertificate install(X509Certificate renewed, KeyPair next) {
        try {
            if (!isPair(next.getPrivate(), renewed)) {
                throw new IdentityException("the renewed certificate is for another key", null);
            }
            write(certificate(), text("CERTIFICATE", renewed.getEncoded()));
            move(nextKey(), key());
            return new KeyAndCertificate(next.getPrivate(), renewed);
        } catch (IOException | GeneralSecurityException e) {
            throw new IdentityException("cannot save the renewed certificate in " + directory, e);
        }
    }

    static X509Certificate parse(byte[] der) throws GeneralSecurityException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
    }

    private static PrivateKey privateKey(byte[] file) throws GeneralSecurityException {
        return KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(pem(file, "PRIVATE KEY")));
    }

    /** Checks the pair with a signature, because the JDK cannot derive a public key from a private one. */
    private static boolean isPair(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        byte[] probe = {1};
        Signature signing = Signature.getInstance("SHA256withECDSA");
        signing.initSign(key);
        signing.update(probe);
        Signature verifying = Signature.getInstance("SHA256withECDSA");
        verifying.initVerify(certificate.getPublicKey());
        verifying.update(probe);
        return verifying.verify(signing.sign());
    }

    private static byte[] pem(byte[] file, String label) {
        String all = new String(file, StandardCharsets.US_ASCII);
        String begin = "-----BEGIN " + label + "-----";
        int from = all.indexOf(begin);
        int to = all.indexOf("-----END " + label + "-----");
        if (from < 0 || to < from) {
            throw new IllegalArgumentException("no " + label + " in the file");
        }
        return Base64.getMimeDecoder().decode(all.substring(from + begin.length(), to));
    }

    static String text(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    /** Writes the file atomically and durably. */
    private static void write(Path target, String content) throws IOException {
        Path temporary = target.resolveSibling(target.getFileName() + ".new");
        Files.deleteIfExists(temporary);
        try (FileChannel channel = FileChannel.open(
                temporary,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            ByteBuffer bytes = ByteBuffer.wrap(content.getBytes(StandardCharsets.US_ASCII));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        move(temporary, target);
    }

    private static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel directory = FileChannel.open(to.toAbsolutePath().getParent(), StandardOpenOption.READ)) {
            directory.force(true);
        }
    }
}
