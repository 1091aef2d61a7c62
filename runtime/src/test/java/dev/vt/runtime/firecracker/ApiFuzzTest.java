package dev.vt.runtime.firecracker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.testkit.fuzz.Fuzzing;
import java.io.IOException;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Fuzzes the parser with untrusted VMM output. */
class ApiFuzzTest {
    @Test
    void anyBytesAreAnAnswerWithinItsBoundsOrRefused() {
        assertThat(Fuzzing.run("api", ApiFuzzTest::answer)).isGreaterThan(1000);
    }

    private static void answer(byte[] input, SplittableRandom random) {
        Optional<ApiResponse> whole = parse(input, input.length);
        if (whole.isPresent()) {
            ApiResponse answer = whole.get();
            assertThat(answer.status()).isBetween(100, 599);
            assertThat(answer.body()).hasSizeLessThanOrEqualTo(ApiResponse.MAX_BODY);
            assertThat(answer.fault()).hasSizeLessThanOrEqualTo(512).matches("[\\x20-\\x7e]*");
            // Trailing bytes belong to another response and have no effect.
            byte[] longer = java.util.Arrays.copyOf(input, input.length + random.nextInt(100));
            assertThat(parse(longer, longer.length).orElseThrow().body()).isEqualTo(answer.body());
        }
    }

    /** Returns empty also for rejected input. */
    private static Optional<ApiResponse> parse(byte[] bytes, int length) {
        try {
            return ApiResponse.parse(bytes, length);
        } catch (IOException refused) {
            return Optional.empty();
        }
    }
}
