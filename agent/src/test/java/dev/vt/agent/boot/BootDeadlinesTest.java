package dev.vt.agent.boot;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.RunOnce;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.kernel.Json;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BootDeadlinesTest {
    private static final Workloads WORKLOAD = Workloads.of("inst_1");

    private static long step(int startupTimeoutSeconds, int boot) {
        ObjectNode spec = (ObjectNode) Json.toTree(WORKLOAD.spec());
        spec.set("startup", Json.toTree(new WorkloadSpec.Startup(startupTimeoutSeconds, null, false)));
        return BootDeadlines.of(Json.convert(spec, WorkloadSpec.class), boot)
                .step()
                .toSeconds();
    }

    @Test
    void aFirstBootEndsBeforeTheStartupTimeoutButAllowsForASlowHost() {
        assertThat(step(5, 1)).isEqualTo(90);
        assertThat(step(120, 1)).isEqualTo(90);
        assertThat(step(200, 1)).isEqualTo(150);
        assertThat(BootDeadlines.of(WORKLOAD.spec(), 1).resumed()).isEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void laterBootsGetLongerUpToALimit() {
        assertThat(step(120, 2)).isEqualTo(180);
        assertThat(step(120, Integer.MAX_VALUE)).isEqualTo(300);
        assertThat(step(1800, 1)).isEqualTo(300);
    }

    @Test
    void theOnlyBootOfATaskGetsTheLimit() {
        assertThat(BootDeadlines.of(WORKLOAD.restart(RunOnce.POLICY, 0, 1).spec(), 1)
                        .step())
                .isEqualTo(Duration.ofMinutes(5));
    }
}
