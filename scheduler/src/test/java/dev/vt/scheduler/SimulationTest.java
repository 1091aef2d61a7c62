package dev.vt.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulationTest {
    @Property(tries = 60, shrinking = ShrinkingMode.BOUNDED)
    void invariantsHoldUnderFaults(@ForAll long seed) {
        new Simulation(seed).run(300);
    }

    @Test
    void theSameSeedGivesTheSameLog() {
        assertThat(new Simulation(42).run(600)).isEqualTo(new Simulation(42).run(600));
    }

    /**
     * Regression seeds. With 137, a stalled group whose unready instance was still running got one instance too many.
     */
    @ParameterizedTest
    @ValueSource(longs = {137})
    void seedsThatFailedOnceAreKept(long seed) {
        new Simulation(seed).run(400);
    }

    @Test
    @Tag("slow")
    @Tag("matrix")
    void invariantsHoldOverLongRuns() {
        for (long seed = 0; seed < 300; seed++) {
            new Simulation(seed).run(2_000);
        }
    }
}
