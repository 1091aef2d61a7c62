package dev.vt.control.apps.scale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.apps.scale.AutoscalePlanner.Step;
import dev.vt.manifest.ProcessSpec.Scaling;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class AutoscalePlannerTest {
    private static final Scaling SCALING = new Scaling(1, 12, 10, 50, null);

    /** Measures every 2 s for an hour what heartbeats report every 5 s, and returns the changes as "second:count". */
    private static List<String> run(int initial, IntFunction<ProcessLoad> loadAtSecond) {
        List<Demand> history = new ArrayList<>();
        List<String> changes = new ArrayList<>();
        int count = initial;
        for (int second = 0; second < 3600; second += 2) {
            history.add(Demand.of(SCALING, 500, loadAtSecond.apply(second / 5 * 5), Instant.ofEpochSecond(second)));
            Optional<Step> step = AutoscalePlanner.plan(SCALING, count, history);
            if (step.isPresent()) {
                count = step.get().desired();
                changes.add(second + ":" + count);
            }
        }
        return changes;
    }

    private static ProcessLoad requests(double inFlight) {
        return new ProcessLoad(inFlight, 0.0, null);
    }

    @Test
    void aTenfoldLoadIsMetInOneStepAndReleasedAfterFiveMinutes() {
        assertThat(run(1, second -> requests(second >= 100 && second < 200 ? 100 : 10)))
                .containsExactly("106:10", "500:1");
    }

    @Test
    void oneHighReportAddsNothing() {
        assertThat(run(1, second -> requests(second % 35 == 0 ? 500 : 5))).isEmpty();
    }

    @Test
    void noiseAndRecurringBurstsDoNotCauseFlapping() {
        Random random = new Random(1);
        assertThat(run(4, _ -> requests(random.nextDouble(36, 44)))).isEmpty();
        assertThat(run(1, second -> requests(second % 240 < 20 ? 60 : 0))).containsExactly("6:6");
    }

    @Test
    void incompleteDataCanAddInstancesButRemovesNone() {
        assertThat(run(5, _ -> new ProcessLoad(null, null, "silent"))).isEmpty();
        assertThat(run(5, second -> new ProcessLoad(1.0, 0.0, second < 1000 ? "silent" : null)))
                .containsExactly("1300:1");
        assertThat(run(5, _ -> new ProcessLoad(80.0, null, "silent"))).containsExactly("6:8");
    }

    @Test
    void theHigherDemandAppliesWithinTheBoundsUnlessTheProcessIsStopped() {
        assertThat(run(1, _ -> new ProcessLoad(20.0, 1000.0, null))).containsExactly("6:4");
        assertThat(run(1, _ -> requests(1e30))).containsExactly("6:12");
        assertThat(run(0, _ -> requests(100))).isEmpty();
    }
}
