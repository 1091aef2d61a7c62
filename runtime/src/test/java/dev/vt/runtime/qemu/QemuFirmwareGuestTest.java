package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.Connections;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real guests that boot from a disk. */
@Tag("roles")
class QemuFirmwareGuestTest {
    @TempDir
    static Path directory;

    @RegisterExtension
    static final QemuHost HOST = new QemuHost("firmware", 69_100, () -> directory);

    @RegisterExtension
    static final QemuHost ELSEWHERE = new QemuHost("firmware-b", 70_100, () -> directory);

    /** A disk image boots its own kernel: here, 16-bit code that prints to the serial port. */
    @Test
    void bootsADiskByItsFirmwareAndTakesOthersWhileItRuns() throws Exception {
        Path boot = Files.write(directory.resolve("boot"), BootSector.saying("hello from the disk"));
        Path more = Files.write(directory.resolve("more"), new byte[1 << 20]);
        VmDriver driver = HOST.newDriver();
        VmSpec spec = new VmSpec(
                QemuHost.PREFIX + "firmware",
                "boot_1",
                VmSpec.Firmware.BIOS,
                1,
                128L << 20,
                100,
                List.of(new VmSpec.Disk(boot, false, "boot", true)),
                List.of(),
                Map.of());
        driver.create(spec);
        driver.start(spec.id());
        awaitConsole(driver, spec.id(), "hello from the disk");

        driver.attachDisk(spec.id(), new VmSpec.Disk(more, false, "more", true));
        driver.growDisk(spec.id(), 1, 2 << 20);
        assertThat(more).hasSize(2 << 20);
        assertThatThrownBy(() -> driver.create(QemuHost.withDisk(QemuHost.PREFIX + "second", more, false)))
                .isInstanceOfSatisfying(
                        VmDriverException.class, e -> assertThat(e.detail()).isEqualTo("disk_busy"));
        driver.close();

        VmDriver next = HOST.newDriver();
        next.adopt();
        // The 16-bit code does not respond to a request to release a disk.
        assertThatThrownBy(() -> next.detachDisk(spec.id(), more))
                .isInstanceOfSatisfying(
                        VmDriverException.class, e -> assertThat(e.detail()).isEqualTo("disk_busy"));
        next.growDisk(spec.id(), 1, 3 << 20);
        next.destroy(spec.id());
        next.close();
    }

    /** The target always offers peripherals, but a guest that an earlier release started must arrive without them. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFirmwareGuestIsAdoptedAndMigratesWithTheDevicesThatItStartedWith(boolean peripherals, @TempDir Path disks)
            throws Exception {
        Path iso = Files.write(disks.resolve("iso"), new byte[1 << 20]);
        VmSpec here = firmware(disks.resolve("here")).withPeripherals(peripherals ? new VmSpec.Peripherals(iso) : null);
        VmSpec there = firmware(disks.resolve("there")).withPeripherals(new VmSpec.Peripherals(null));
        String id = here.id();
        try (VmDriver first = HOST.newDriver()) {
            first.create(here);
            first.start(id);
            awaitConsole(first, id, "hello from the disk");
        }
        try (VmDriver source = HOST.newDriver();
                VmDriver target = ELSEWHERE.newDriver();
                Connections connection = Connections.open()) {
            try {
                source.adopt();
                source.eject(id);
                source.eject(id);
                FutureTask<Void> arrival = new FutureTask<>(() -> target.migrateFrom(there, connection.far()), null);
                Thread.ofVirtual().start(arrival);
                source.migrateTo(id, connection.near());
                arrival.get(60, TimeUnit.SECONDS);
                target.resume(id);
                assertThat(target.guestAgent(id).isPresent()).isEqualTo(peripherals);
                if (peripherals) {
                    assertThat(target.guestAgent(id).orElseThrow().isListening())
                            .isFalse();
                    try (ByteChannelPair display = target.display(id).orElseThrow()) {
                        assertThat(display.input().readNBytes(4)).asString().isEqualTo("RFB ");
                    }
                } else {
                    assertThat(target.display(id)).isEmpty();
                }
            } finally {
                source.destroy(id);
                target.destroy(id);
            }
        }
    }

    private static VmSpec firmware(Path disk) throws IOException {
        Files.write(disk, BootSector.saying("hello from the disk"));
        return new VmSpec(
                QemuHost.PREFIX + "devices",
                "boot_1",
                VmSpec.Firmware.BIOS,
                1,
                128L << 20,
                100,
                List.of(new VmSpec.Disk(disk, false, "boot", true)),
                List.of(),
                Map.of());
    }

    private static void awaitConsole(VmDriver driver, String id, String text) throws InterruptedException {
        long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (!new String(driver.console(id), StandardCharsets.UTF_8).contains(text)) {
            assertThat(System.nanoTime()).as("no greeting").isLessThan(deadline);
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }
}
