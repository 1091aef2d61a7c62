package dev.vt.cli.certificate;

import dev.vt.cli.core.Session;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that name a certificate and its key. */
@SuppressWarnings("NullAway.Init")
final class UploadFiles {
    @Option(
            names = "--cert",
            paramLabel = "FILE",
            required = true,
            description = "Certificate file, optionally with intermediates, or - for stdin; repeatable")
    private List<String> certificates;

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Private key file, or - for stdin (default: the key in the certificate file)")
    private @Nullable String key;

    /** Reads the files into the body of an upload request. */
    Map<String, Object> body(Session session) throws IOException {
        StringBuilder chain = new StringBuilder();
        for (String file : certificates) {
            chain.append(PemFile.read(session, file)).append('\n');
        }
        String keyPem = key == null || certificates.contains(key) ? chain.toString() : PemFile.read(session, key);
        return Map.of("certificate", chain.toString(), "private_key", keyPem);
    }
}
