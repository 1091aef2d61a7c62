package dev.vt.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/**
 * A self-signed certificate for the stub server of {@link Training}. The runtime's keytool creates it, because the client archive
 * has no library that can.
 *
 * @param pemFile the certificate, for the client to trust
 */
record TrainingCertificate(SSLContext serverContext, Path pemFile) {
    /** The key store format requires one. The key is deleted after the run. */
    private static final String PASSWORD = "training";

    private static final String ALIAS = "stub";
    private static final Duration LIMIT = Duration.ofMinutes(5);

    static TrainingCertificate createIn(Path directory) throws IOException, InterruptedException {
        Path store = directory.resolve("stub.p12");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-groupname", "secp256r1", "-alias", ALIAS));
        command.addAll(List.of("-dname", "CN=stub", "-ext", "san=ip:127.0.0.1,dns:localhost"));
        command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
        Process keytool = new ProcessBuilder(command).inheritIO().start();
        if (!keytool.waitFor(LIMIT) || keytool.exitValue() != 0) {
            keytool.destroyForcibly();
            throw new IOException("keytool did not create a certificate for the training run");
        }
        try {
            KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
            KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(keys, PASSWORD.toCharArray());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(managers.getKeyManagers(), null, null);
            String encoded = Base64.getMimeEncoder()
                    .encodeToString(keys.getCertificate(ALIAS).getEncoded());
            Path pemFile = Files.writeString(
                    directory.resolve("stub.pem"),
                    "-----BEGIN CERTIFICATE-----\n" + encoded + "\n-----END CERTIFICATE-----\n");
            return new TrainingCertificate(context, pemFile);
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificate of the training run cannot be read", e);
        }
    }
}
