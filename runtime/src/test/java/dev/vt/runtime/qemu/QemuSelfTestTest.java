package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.DriverFacts;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.testing.TestCgroups;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Tag("matrix")
class QemuSelfTestTest {
    @RegisterExtension
    static final TestCgroups CGROUPS = new TestCgroups("qemu-self-test");

    /** The self-test, with a QEMU whose "KVM" guests print and then die because they have no init. */
    @Test
    void aKvmOnWhichNoGuestAnswersIsEmulationWhereThatIsAllowed(@TempDir Path own) throws Exception {
        Path qemu = Files.writeString(own.resolve("qemu"), """
                #!/bin/bash
                if [[ " $* " == *" -accel kvm "* ]]; then
                  set -- "${@/#kvm/tcg}"
                  set -- "${@/#host/max}"
                  set -- "${@/quiet/rdinit=/none}"
                fi
                exec qemu-system-x86_64 "$@"
                """);
        for (Path path : List.of(own, qemu)) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        DriverFacts allowed = selfTest(own, qemu, true);
        assertThat(allowed.accelerator()).isEqualTo("tcg");
        assertThat(allowed.acceleratorReason()).contains("kvm");
        assertThat(selfTest(own, qemu, false).unusableReason()).contains("emulation is not allowed");
    }

    private static DriverFacts selfTest(Path own, Path qemu, boolean allowEmulation) {
        try (VmDriver driver = new QemuDriver(new QemuConfig(
                own.resolve("state"),
                own.resolve("templates"),
                own.resolve("run"),
                QemuHost.BUNDLE,
                allowEmulation,
                71_100,
                CGROUPS.parent(),
                qemu.toString()))) {
            return driver.selfTest();
        }
    }
}
