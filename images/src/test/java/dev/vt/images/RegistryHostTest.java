package dev.vt.images;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegistryHostTest {
    @ParameterizedTest
    @CsvSource({
        "GHCR.io,ghcr.io",
        "ghcr.io:443,ghcr.io",
        "index.docker.io,docker.io",
        "registry-1.docker.io,docker.io",
        "[FD99:0:0:0:0:0:0:1]:8440,[fd99::1]:8440",
        "[0:0:0:0:0:0:0:1],[::1]",
        "[1:0:0:2:0:0:0:3]:1,[1:0:0:2::3]:1",
        "[10:0:0:0:0:0:0:0],[10::]",
        "[::ffff:10.0.0.1]:5000,10.0.0.1:5000"
    })
    void spellingsOfOneRegistryHaveOneNormalForm(String given, String normal) {
        assertThat(RegistryHost.parse(given)).hasToString(normal).isEqualTo(RegistryHost.parse(normal));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a/b", "me:pw@host", "host:70000", "[:::]", "fd99::1", "a..b", "a b"})
    void malformedHostsAreRefused(String text) {
        assertThat(RegistryHost.isValid(text)).isFalse();
    }
}
