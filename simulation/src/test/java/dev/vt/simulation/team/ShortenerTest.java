package dev.vt.simulation.team;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShortenerTest {
    private static final List<Integer> STEPS = IntStream.range(0, 200).boxed().toList();

    @Test
    void keepsOnlyTheStepsThatTheFailureNeeds() {
        List<Integer> needed = List.of(0, 57, 58, 199);
        assertThat(Shortener.shorten(
                        STEPS, steps -> Optional.of(steps).filter(left -> left.containsAll(needed)), () -> true))
                .isEqualTo(needed);
    }

    @Test
    void stopsWhenTheTimeIsUp() {
        assertThat(Shortener.shorten(STEPS, Optional::of, () -> false)).isEqualTo(STEPS);
    }
}
