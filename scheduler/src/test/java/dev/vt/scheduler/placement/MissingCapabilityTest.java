package dev.vt.scheduler.placement;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissingCapabilityTest {
    @Test
    void theMessageNamesTheNodeAndWhatToInstall() {
        assertThat(MissingCapability.of("firmware_boot").onNode("node-2"))
                .isEqualTo(
                        "node-2 cannot boot disk images; install QEMU, ovmf and seabios on node-2, then restart its agent");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"firmware_boot", "nested_virtualization", "live_migration", "data_disks", "vm_backups", "tasks"})
    void everyCapabilityThatAWorkloadCanRequireIsExplainedInWords(String capability) {
        assertThat(MissingCapability.of(capability).onAllNodes()).doesNotContain("provide " + capability);
    }
}
