package dev.vt.cli.site.tools;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PublicKeyFileTest {
    private static final String KEY = "ssh-ed25519 AAAA zoë's laptop";

    @Test
    void encodingsLineEndingsAndCommentsDoNotMatter() {
        List<byte[]> files = List.of(
                KEY.getBytes(UTF_8),
                ("\uFEFF" + KEY + "\r\n").getBytes(UTF_8),
                ("\uFEFF" + KEY + "\r\n").getBytes(UTF_16LE),
                KEY.getBytes(UTF_16),
                ("# mine\r\r  " + KEY.replace(' ', '\t') + " \n\n").getBytes(UTF_8));
        assertThat(files).map(PublicKeyFile::parse).containsOnly(KEY);
    }

    @Test
    void otherContentIsRefusedWithItsKind() {
        Map.of(
                        "-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA",
                        "private key",
                        "---- BEGIN SSH2 PUBLIC KEY ----\nAAAA",
                        "RFC 4716",
                        "",
                        "does not start with",
                        "hunter2",
                        "does not start with",
                        KEY + "\n" + KEY,
                        "2 lines")
                .forEach((content, cause) -> assertThatThrownBy(() -> PublicKeyFile.parse(content.getBytes(UTF_8)))
                        .hasMessageContaining(cause));
    }
}
