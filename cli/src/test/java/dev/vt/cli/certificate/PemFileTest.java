package dev.vt.cli.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.cli.error.CliException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PemFileTest {
    private static final String PEM = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n";

    @Test
    void utf16OfEitherByteOrderIsRead() {
        assertThat(PemFile.text("a.pem", PEM.getBytes(StandardCharsets.UTF_16))).endsWith(PEM);
        assertThat(PemFile.text("a.pem", PEM.getBytes(StandardCharsets.UTF_16LE)))
                .isEqualTo(PEM);
    }

    @Test
    void binaryFilesThatAreNotCertificatesAreRefused() {
        assertThatThrownBy(() -> PemFile.text("a.pfx", new byte[] {0x30, 3, 2, 1, 3}))
                .isInstanceOfSatisfying(
                        CliException.class, e -> assertThat(e.error().fix()).contains("openssl pkcs12"));
    }
}
