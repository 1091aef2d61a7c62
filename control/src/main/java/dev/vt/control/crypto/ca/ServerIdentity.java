package dev.vt.control.crypto.ca;

import dev.vt.images.DurableFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A server's key, certificate and trusted CAs for mutual TLS with other servers, stored as three files in the data
 * directory. All three are staged before any is replaced, and {@link #load} completes a replacement that a crash
 * interrupted: without an identity, a server cannot reach the others.
 *
 * @param authorities the trusted CAs, starting with the one that signed the certificate
 */
public record ServerIdentity(PrivateKey key, X509Certificate certificate, List<X509Certificate> authorities) {
    private static final String KEY_FILE = "server.key";
    private static final String CERTIFICATE_FILE = "server.pem";
    private static final String AUTHORITY_FILE = "server-ca.pem";
    private static final String STAGED = ".next";

    public ServerIdentity {
        authorities = List.copyOf(authorities);
    }

    /** Returns the CA that signed the certificate. */
    public X509Certificate authority() {
        return authorities.getFirst();
    }

    ServerIdentity trusting(List<X509Certificate> others) {
        return new ServerIdentity(key, certificate, others);
    }

    /** Returns empty until the first start or a join has created an identity. */
    public static Optional<ServerIdentity> load(Path dataDir) {
        Path certificate = dataDir.resolve(CERTIFICATE_FILE);
        try {
            installStaged(dataDir);
            if (!Files.exists(certificate)) {
                return Optional.empty();
            }
            String key = Files.readString(dataDir.resolve(KEY_FILE)).replaceAll("-----[A-Z ]+-----|\\s", "");
            return Optional.of(new ServerIdentity(
                    KeyFactory.getInstance("EC")
                            .generatePrivate(
                                    new PKCS8EncodedKeySpec(Base64.getDecoder().decode(key))),
                    read(certificate).getFirst(),
                    read(dataDir.resolve(AUTHORITY_FILE))));
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new CertificateAuthorityException("this server's identity in " + dataDir + " is corrupt", e);
        }
    }

    private static List<X509Certificate> read(Path file) throws IOException, GeneralSecurityException {
        List<X509Certificate> found =
                CertificateFactory.getInstance("X.509")
                        .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file)))
                        .stream()
                        .map(X509Certificate.class::cast)
                        .toList();
        if (found.isEmpty()) {
            throw new IOException("no certificate in " + file);
        }
        return found;
    }

    public void save(Path dataDir) {
        try {
            installStaged(dataDir);
            stage(dataDir.resolve(KEY_FILE), pem(key.getEncoded()), "rw-------");
            stage(
                    dataDir.resolve(AUTHORITY_FILE),
                    authorities.stream().map(CertificateAuthority::pem).collect(Collectors.joining()),
                    "rw-r--r--");
            stage(dataDir.resolve(CERTIFICATE_FILE), CertificateAuthority.pem(certificate), "rw-r--r--");
            installStaged(dataDir);
        } catch (IOException e) {
            throw new CertificateAuthorityException("cannot save this server's identity in " + dataDir, e);
        }
    }

    private static String pem(byte[] der) {
        return "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der) + "\n-----END PRIVATE KEY-----\n";
    }

    private static void stage(Path file, String text, String permissions) throws IOException {
        DurableFiles.write(
                file.resolveSibling(file.getFileName() + STAGED),
                text.getBytes(StandardCharsets.US_ASCII),
                permissions);
    }

    /** The certificate is staged last and installed last, so its staged file marks a complete set. */
    private static synchronized void installStaged(Path dataDir) throws IOException {
        if (!Files.exists(dataDir.resolve(CERTIFICATE_FILE + STAGED))) {
            return;
        }
        for (String name : List.of(KEY_FILE, AUTHORITY_FILE, CERTIFICATE_FILE)) {
            Path staged = dataDir.resolve(name + STAGED);
            if (Files.exists(staged)) {
                DurableFiles.publish(staged, dataDir.resolve(name));
            }
        }
    }

    @Override
    public String toString() {
        return "ServerIdentity[" + certificate.getSubjectX500Principal() + "]";
    }
}
