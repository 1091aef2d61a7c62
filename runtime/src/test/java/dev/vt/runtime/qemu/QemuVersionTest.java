package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.GuestCpu;
import dev.vt.runtime.VmSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QemuVersionTest {
    private static VmSpec spec(int vcpus) {
        return new VmSpec("vm_1", "boot_1", Path.of("/bundle"), vcpus, 128L << 20, 100, List.of(), List.of(), Map.of());
    }

    private static TemplateShape shape(String version, int vcpus) {
        return TemplateShape.of(
                spec(vcpus),
                "hash",
                new GuestCpu("model", List.of()),
                version,
                Accelerator.TCG,
                OptionalLong.of(2_000_000));
    }

    @ParameterizedTest
    @CsvSource({
        "7.2.15, 7.2.19, true",
        "7.2.19, 7.2.15, true",
        "10.0.0, 10.0.13, true",
        "7.2.19, 10.0.13, false",
        "10.0.2, 10.1.2, false",
        "10.0.2, 10.0.92, false",
        "10.0.92, 10.0.2, false",
        "custom, custom, true"
    })
    void aVmMovesBetweenPatchReleasesOfOneSeries(String source, String target, boolean moves) {
        assertThat(shape(target, 1).accepts(shape(source, 1).machineId())).isEqualTo(moves);
    }

    @Test
    void anotherMachineIsRefusedWithinASeries() {
        assertThat(shape("7.2.19", 1).accepts(shape("7.2.15", 2).machineId())).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"7.2.19, fd:3", "9.0.4, fd:3", "9.1.0, file:/dev/fdset/0", "11.0.0, file:/dev/fdset/0"})
    void aStateFileIsPassedInTheFormThatTheVersionSupports(String text, String uri) {
        QemuVersion version = new QemuVersion(text);
        assertThat(List.of(
                        QemuCommand.restore("qemu", version, spec(1), Accelerator.TCG),
                        QemuCommand.standby("qemu", version, spec(1), Accelerator.TCG),
                        QemuCommand.restoreTrial("qemu", spec(1), shape(text, 1), Accelerator.TCG)))
                .allSatisfy(argv -> assertThat(argv).containsSequence("-incoming", uri));
    }
}
