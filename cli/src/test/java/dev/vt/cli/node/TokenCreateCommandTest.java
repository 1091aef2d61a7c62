package dev.vt.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TokenCreateCommandTest {
    private static String address(String... reported) {
        return TokenCreateCommand.grpcAddress(List.of(reported), "api");
    }

    @Test
    void theJoinCommandPrefersTheAdvertisedAddress() {
        assertThat(address("https://a:8440", "grpc://a:8441", "raft://a:8442")).isEqualTo("a:8441");
        assertThat(address("192.0.2.1:9000")).isEqualTo("192.0.2.1:9000");
        assertThat(address("fd00:0:0:0:0:0:0:1:8441")).isEqualTo("[fd00:0:0:0:0:0:0:1]:8441");
    }

    @Test
    void aWildcardAddressIsReplacedByTheApiHost() {
        assertThat(address("0:0:0:0:0:0:0:0:9000")).isEqualTo("api:9000");
        assertThat(address("0.0.0.0:9000")).isEqualTo("api:9000");
    }
}
