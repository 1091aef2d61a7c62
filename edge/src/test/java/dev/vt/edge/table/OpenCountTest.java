package dev.vt.edge.table;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OpenCountTest {
    private static final long SECOND = 1_000_000_000;

    @ParameterizedTest
    @ValueSource(longs = {0, -2 * SECOND, (1L << 42) * 1000 - 2 * SECOND, (1L << 43) * 1000 - 2 * SECOND})
    void countsTheTimeOfFinishedAndUnfinishedRequestsOnce(long start) {
        OpenCount count = new OpenCount();
        count.opened(start);
        count.opened(start + SECOND);
        count.closed(start + 3 * SECOND);

        assertThat(count.get()).isEqualTo(1);
        assertThat(count.takeMicros(start + 4 * SECOND)).isEqualTo(6_000_000);
        assertThat(count.takeMicros(start + 4 * SECOND)).isZero();
        count.closed(start + 5 * SECOND);
        assertThat(count.takeMicros(start + 9 * SECOND)).isEqualTo(1_000_000);
        assertThat(count.get()).isZero();
    }
}
