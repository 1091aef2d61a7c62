package dev.vt.distribution.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HeapTrimmerTest {
    private static final long MIB = 1 << 20;

    private final HeapTrimmer trimmer = new HeapTrimmer();

    @Test
    void aBusyRoleGrowsFurtherThanAQuietOne() {
        trimmer.trimmedTo(80 * MIB);
        assertThat(trimmer.isDue(150 * MIB, Duration.ofSeconds(15))).isFalse();
        assertThat(trimmer.isDue(150 * MIB, Duration.ofSeconds(16))).isTrue();
        assertThat(trimmer.isDue(250 * MIB, Duration.ofSeconds(30))).isTrue();
    }

    @Test
    void aHeapThatCouldNotShrinkIsLeftAloneUntilItGrowsAgain() {
        trimmer.trimmedTo(400 * MIB);
        assertThat(trimmer.isDue(400 * MIB, Duration.ZERO)).isFalse();
        assertThat(trimmer.isDue(450 * MIB, Duration.ZERO)).isFalse();
        assertThat(trimmer.isDue(500 * MIB, Duration.ZERO)).isTrue();
    }

    @Test
    void growthCountsFromTheSizeThatTheCollectorReachedOnItsOwn() {
        trimmer.trimmedTo(400 * MIB);
        assertThat(trimmer.isDue(80 * MIB, Duration.ZERO)).isFalse();
        assertThat(trimmer.isDue(200 * MIB, Duration.ZERO)).isTrue();
    }
}
