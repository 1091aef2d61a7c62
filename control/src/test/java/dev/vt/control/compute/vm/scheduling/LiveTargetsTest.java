package dev.vt.control.compute.vm.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.compute.vm.scheduling.LiveTargets.Obstacle;
import dev.vt.control.compute.vm.scheduling.LiveTargets.Offer;
import dev.vt.kernel.GuestCpu;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveTargetsTest {
    private static final GuestCpu CPU = new GuestCpu("Milan", List.of("aes"));
    private static final Offer SOURCE = new Offer("kvm", "10.0.2", CPU);

    @Test
    void anOlderAgentIsComparedByWhatItReports() {
        Offer older = new Offer("kvm", "10.0.6", null);
        assertThat(SOURCE.obstacleOn(older)).isEmpty();
        assertThat(older.obstacleOn(SOURCE)).isEmpty();
        assertThat(SOURCE.obstacleOn(new Offer(null, null, null))).isEmpty();
        assertThat(SOURCE.obstacleOn(new Offer("tcg", "10.0.2", null)))
                .contains(new Obstacle("the VM runs on kvm, and the target uses tcg", true));
    }

    @Test
    void versionAndCpuMismatchesAreNotDefiniteObstacles() {
        assertThat(SOURCE.obstacleOn(new Offer("kvm", "7.2.19", CPU)))
                .contains(new Obstacle("the VM's node has QEMU 10.0.2, and the target has 7.2.19", false));
        assertThat(SOURCE.obstacleOn(new Offer("kvm", "10.0.2", new GuestCpu("Milan", List.of()))))
                .contains(new Obstacle("the target lacks the CPU features aes", false));
    }
}
