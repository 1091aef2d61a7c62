package dev.vt.control.sites.updaterun;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RunPlannerTest {
    private static List<String> plan(String waiting, String... busyHosts) {
        return RunPlanner.plan(List.of(waiting.split(" ")), site -> site.substring(0, 1), List.of(busyHosts));
    }

    @Test
    void aBusyHostDoesNotHoldBackTheSitesOfAnother() {
        assertThat(plan("a1 a2 a3 b1")).containsExactly("a1", "a2", "b1");
        assertThat(plan("a1 a2 b1 b2", "a", "a", "b")).containsExactly("b1");
    }

    @Test
    void aRunHasAtMostSixJobs() {
        assertThat(plan("a1 a2 b1 b2 c1 c2 d1", "e")).containsExactly("a1", "a2", "b1", "b2", "c1");
    }
}
