package dev.vt.runtime.firecracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiResponseTest {
    private static Optional<ApiResponse> parse(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        return ApiResponse.parse(bytes, bytes.length);
    }

    @Test
    void readsWhatFirecrackerSends() throws Exception {
        ApiResponse done = parse("HTTP/1.1 204 \r\nServer: Firecracker API\r\nConnection: keep-alive\r\n\r\n")
                .orElseThrow();
        assertThat(done.isSuccess()).isTrue();
        assertThat(done.body()).isEmpty();
        ApiResponse refused = refusal("{\"fault_message\":\"no\\u001b!\"}");
        assertThat(refused.isSuccess()).isFalse();
        assertThat(refused.fault()).isEqualTo("no?!");
        assertThat(refusal("{\"fault_message\":").fault()).isEqualTo("no reason given");
        assertThat(refusal("{\"fault_message\":\"" + "x".repeat(2000) + "\"}").fault())
                .hasSize(512);
    }

    private static ApiResponse refusal(String body) throws IOException {
        return parse("HTTP/1.1 400 Bad Request\r\ncontent-length: " + body.length() + "\r\n\r\n" + body)
                .orElseThrow();
    }

    @Test
    void waitsForAllOfIt() throws Exception {
        String text = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}";
        for (int length = 0; length < text.length(); length++) {
            assertThat(parse(text.substring(0, length))).isEmpty();
        }
        assertThat(parse(text + "HTTP/1.1")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SSH-2.0-OpenSSH_9.2\r\n\r\n",
                "HTTP/1.1 999 \r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 99999999\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 99999999999999999999\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n",
                "HTTP/1.1 200 OK\r\nno field\r\n\r\n"
            })
    void refusesWhatIsNoAnswer(String text) {
        assertThatThrownBy(() -> parse(text)).isInstanceOf(IOException.class);
    }

    @Test
    void aHeadWithoutEndIsNotWaitedFor() {
        assertThatThrownBy(() -> parse("HTTP/1.1 200 OK\r\n" + "a: b\r\n".repeat(2000)))
                .isInstanceOf(IOException.class);
    }
}
