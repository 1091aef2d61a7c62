package dev.vt.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskUsageTest {
    @ParameterizedTest
    @CsvSource({
        "5120, 1024, OK",
        "5120, 1023, LOW",
        "40960, 4096, OK",
        "40960, 4095, LOW",
        "1048576, 10240, OK",
        "1048576, 10239, LOW",
        "40960, 64, LOW",
        "40960, 63, FULL",
        "0, 0, OK"
    })
    void levelDependsOnSizeAndFreeSpace(long totalMib, long freeMib, DiskUsage.Level level) {
        assertThat(new DiskUsage("/data", totalMib << 20, freeMib << 20).level())
                .isEqualTo(level);
    }

    @Test
    void problemNamesDirectoryAndFreeSpace() {
        assertThat(new DiskUsage("/data", 20L << 30, 5L << 20).problem())
                .isEqualTo("the disk of /data is full: 5 MiB of 20.0 GiB free");
    }
}
