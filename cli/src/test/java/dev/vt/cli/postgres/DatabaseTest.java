package dev.vt.cli.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class DatabaseTest {
    private static String window(String since, String until) {
        return new Database.Backup("main", Instant.parse(since), until, List.of(), 0, false, "").window();
    }

    @Test
    void theRestoreWindowIsRoundedInwards() {
        assertThat(window("2030-01-01T00:00:09.500Z", "2030-01-01T00:00:10.200Z"))
                .isEqualTo("2030-01-01 00:00:10Z to 2030-01-01 00:00:10Z");
    }

    @Test
    void aRestoreWindowWithinOneSecondIsExact() {
        assertThat(window("2030-01-01T00:00:09.200Z", "2030-01-01T00:00:09.500Z"))
                .isEqualTo("2030-01-01T00:00:09.200Z to 2030-01-01T00:00:09.500Z");
    }
}
