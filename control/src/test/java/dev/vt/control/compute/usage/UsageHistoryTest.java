package dev.vt.control.compute.usage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the averaging and the bounds of the history. */
class UsageHistoryTest {
    private static final Instant START = Instant.parse("2030-01-02T03:00:00Z");
    private static final SeriesKey A = new SeriesKey("node_a", null);
    private static final SeriesKey B = new SeriesKey("node_b", null);

    private final UsageHistory history = new UsageHistory(1);

    private void add(SeriesKey key, long second, double cpuMillis) {
        history.add(key, START.plusSeconds(second), new UsageHistory.Sample(cpuMillis, null, null));
    }

    private List<Long> cpu(SeriesKey key, UsageWindow window, long second) {
        return history.points(key, window, START.plusSeconds(second)).stream()
                .map(UsagePoint::cpuMillis)
                .filter(Objects::nonNull)
                .toList();
    }

    @Test
    void aSavedHistoryContinuesItsAverages(@TempDir Path directory) {
        UsageHistory before = new UsageHistory(1);
        before.add(A, START, new UsageHistory.Sample(100.0, 5.0, 1.5));
        UsageFile file = new UsageFile(directory.resolve("history"));
        file.save(before);

        file.load(history, START);

        for (UsageWindow window : UsageWindow.values()) {
            assertThat(history.points(A, window, START)).isEqualTo(before.points(A, window, START));
        }
        add(A, 5, 300);
        assertThat(cpu(A, UsageWindow.HOUR, 5)).containsExactly(200L);
    }

    @Test
    void aDamagedFileAndAFileFromTheFutureAreIgnored(@TempDir Path directory) throws IOException {
        add(A, 0, 100);
        Path path = directory.resolve("history");
        UsageFile file = new UsageFile(path);
        file.save(history);
        UsageHistory loaded = new UsageHistory(1);

        file.load(loaded, START.minusSeconds(1));
        byte[] bytes = Files.readAllBytes(path);
        bytes[bytes.length - 5]++;
        Files.write(path, bytes);
        file.load(loaded, START);

        assertThat(loaded.points(A, UsageWindow.HOUR, START)).allMatch(UsagePoint::isEmpty);
    }

    @Test
    void eachWindowAveragesOverItsOwnStep() {
        add(A, 0, 100);
        add(A, 5, 200);
        add(A, 15, 600);
        add(A, 60, 700);

        assertThat(cpu(A, UsageWindow.QUARTER_HOUR, 60)).containsExactly(150L, 600L, 700L);
        assertThat(cpu(A, UsageWindow.HOUR, 60)).containsExactly(300L, 700L);
        assertThat(cpu(A, UsageWindow.SIX_HOURS, 60)).containsExactly(400L);
    }

    @Test
    void valuesOfAnEarlierLapDoNotReappearInAGap() {
        for (int second = 0; second < 900; second += 15) {
            add(A, second, 100);
        }
        add(A, 1785, 200);

        assertThat(cpu(A, UsageWindow.QUARTER_HOUR, 1785)).containsExactly(200L);
        assertThat(cpu(A, UsageWindow.QUARTER_HOUR, 1785 + 900)).isEmpty();
    }

    @Test
    void aFullHistoryReplacesOnlyIdleSeries() {
        add(A, 0, 100);
        add(B, 30, 200);
        assertThat(cpu(B, UsageWindow.HOUR, 30)).isEmpty();

        add(B, 61, 200);
        assertThat(cpu(B, UsageWindow.HOUR, 61)).containsExactly(200L);
        assertThat(cpu(A, UsageWindow.HOUR, 61)).isEmpty();
    }

    @Test
    void aSeriesExpiresAfterTheLongestWindow() {
        add(A, 0, 100);
        history.expire(START.plus(UsageWindow.SIX_HOURS.length));
        assertThat(cpu(A, UsageWindow.HOUR, 0)).isNotEmpty();

        history.expire(START.plus(UsageWindow.SIX_HOURS.length).plusSeconds(1));
        assertThat(cpu(A, UsageWindow.HOUR, 0)).isEmpty();
    }
}
