package dev.vt.control.compute.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.eventlog.Precondition;
import dev.vt.scheduler.view.PooledMemory;
import dev.vt.scheduler.view.Resources;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemoryGuardTest {
    @Test
    void aVmThatIsMigratingToANodeCountsAgainstItsMemory() {
        MemoryGuard guard = new MemoryGuard(
                () -> Map.of("node_a", new Resources(1000, 400, 0), "node_c", new Resources(1000, 400, 0)),
                node -> PooledMemory.UNSHARED);

        assertThat(guard.preconditions(Map.of("node_a", 100L, "node_b", 200L)))
                .containsExactly(new Precondition.Capacity("node_a", 500), new Precondition.Capacity("node_b", 200));
    }
}
