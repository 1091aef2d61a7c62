package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.runtime.Capability;
import dev.vt.runtime.Connections;
import dev.vt.runtime.Migration;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmSnapshot;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The CPU and the errors of real guests that migrate or are restored. */
@Tag("roles")
class QemuMigrationTest {
    @TempDir
    static Path directory;

    @RegisterExtension
    static final QemuHost HOST = new QemuHost("migration", 72_100, () -> directory);

    @RegisterExtension
    static final QemuHost ELSEWHERE = new QemuHost("migration-b", 73_100, () -> directory);

    @Test
    void aGuestKeepsItsCpuWhenItMovesOrIsRestored() throws Exception {
        String id = QemuHost.PREFIX + "cpu";
        VmSpec plain = QemuHost.spec(id);
        VmSpec nested = new VmSpec(
                id, "boot_1", plain.boot(), 1, plain.memoryBytes(), 100, List.of(), List.of(), Map.of(), true);
        try (VmDriver here = HOST.newDriver();
                VmDriver there = ELSEWHERE.newDriver()) {
            try {
                assertThat(Objects.requireNonNull(here.selfTest().cpus())
                                .plain()
                                .features())
                        .contains("sse2")
                        .doesNotContain("svm", "vmx");
                here.create(plain);
                move(here, there, plain);
                assertThat(cpuOption(id).contains("svm=off") || cpuOption(id).contains("vmx=off"))
                        .isEqualTo(here.selfTest().can(Capability.NESTED_VIRTUALIZATION));
                there.destroy(id);

                // A released agent's guest sees every feature although its spec does not ask for nesting.
                here.create(nested);
                move(here, there, plain);
                assertThat(cpuOption(id)).doesNotContain("=off");
                VmSnapshot snapshot = there.snapshot(id, VmSnapshot.Contents.FULL, directory.resolve("cpu-snapshot"));
                there.destroy(id);
                here.restore(snapshot, plain);
                assertThat(cpuOption(id)).doesNotContain("=off");
                here.destroy(id);

                Path description = snapshot.directory().resolve("machine.json");
                Files.writeString(description, Files.readString(description).replace("\"sse2\"", "\"sse9\""));
                assertThatThrownBy(() -> here.restore(snapshot, plain))
                        .hasMessageContaining("lacks the CPU features sse9");
                assertThat(here.state(id).phase()).isEqualTo(VmState.Phase.ABSENT);

                Files.delete(description); // as a released agent wrote it
                here.restore(snapshot, plain);
                assertThat(cpuOption(id)).doesNotContain("=off");
            } finally {
                here.destroy(id);
                there.destroy(id);
            }
        }
    }

    @Test
    void bothSidesOfARefusedMigrationNameTheCause() throws Exception {
        String id = QemuHost.PREFIX + "refused";
        VmSpec larger = new VmSpec(id, "boot_1", QemuHost.BUNDLE, 2, 128L << 20, 100, List.of(), List.of(), Map.of());
        try (VmDriver here = HOST.newDriver();
                VmDriver there = ELSEWHERE.newDriver();
                Connections connection = Connections.open()) {
            try {
                here.create(QemuHost.spec(id));
                here.start(id);
                FutureTask<Void> arrival = new FutureTask<>(() -> there.migrateFrom(larger, connection.far()), null);
                Thread.ofVirtual().start(arrival);
                assertThatThrownBy(() -> here.migrateTo(id, connection.near()))
                        .hasMessageContaining("memory or devices differ")
                        .isInstanceOfSatisfying(
                                VmDriverException.class,
                                e -> assertThat(e.detail()).isEqualTo(Migration.INCOMPATIBLE));
                assertThatThrownBy(arrival::get).hasMessageContaining("memory or devices differ");
                assertThat(here.state(id).phase()).isEqualTo(VmState.Phase.RUNNING);
            } finally {
                here.destroy(id);
            }
        }
    }

    /** An agent cancels a migration by interrupting its thread, for example when the target has reported a failure. */
    @Test
    void aGuestSurvivesMigrationsThatAreInterruptedAtAnyTime() throws Exception {
        String id = QemuHost.PREFIX + "interrupted";
        VmSpec arriving = withDisk(id, "there.img");
        try (VmDriver here = HOST.newDriver();
                VmDriver there = ELSEWHERE.newDriver()) {
            try {
                here.create(withDisk(id, "here.img"));
                here.start(id);
                // Each attempt is interrupted later than the last, until one completes.
                for (long ms = 0; !moveUntilInterrupted(here, there, arriving, ms); ms += 5 + ms / 10) {
                    assertThat(ms).as("a migration completes in time").isLessThan(60_000);
                    assertThat(here.awaitExit(id, Duration.ofMillis(50))).isFalse();
                    assertThat(here.state(id).phase())
                            .as("after an interrupt at %d ms", ms)
                            .isEqualTo(VmState.Phase.RUNNING);
                    there.destroy(id);
                }
                here.resume(id);
                assertThat(here.state(id).phase()).isEqualTo(VmState.Phase.RUNNING);
            } finally {
                here.destroy(id);
                there.destroy(id);
            }
        }
    }

    private static VmSpec withDisk(String id, String name) throws IOException {
        Path disk = Files.write(directory.resolve(name), new byte[1 << 20]);
        return QemuHost.spec(id).withDisks(List.of(new VmSpec.Disk(disk, false, "data", true)));
    }

    /** Returns whether the source completed the migration. The target has finished with it in either case. */
    private static boolean moveUntilInterrupted(VmDriver from, VmDriver to, VmSpec spec, long delayMs)
            throws Exception {
        Thread receiver;
        FutureTask<Migration> sending;
        try (Connections connection = Connections.open()) {
            receiver = Thread.ofVirtual().start(new FutureTask<>(() -> to.migrateFrom(spec, connection.far()), null));
            sending = new FutureTask<>(() -> from.migrateTo(spec.id(), connection.near()));
            Thread sender = Thread.ofPlatform().start(sending);
            sender.join(Duration.ofMillis(delayMs));
            sender.interrupt();
            assertThat(sender.join(Duration.ofMinutes(1))).isTrue();
        }
        assertThat(receiver.join(Duration.ofMinutes(1))).isTrue();
        return sending.state() == Future.State.SUCCESS;
    }

    private static void move(VmDriver from, VmDriver to, VmSpec spec) throws Exception {
        from.start(spec.id());
        try (Connections connection = Connections.open()) {
            FutureTask<Void> arrival = new FutureTask<>(() -> to.migrateFrom(spec, connection.far()), null);
            Thread.ofVirtual().start(arrival);
            from.migrateTo(spec.id(), connection.near());
            arrival.get();
        }
        from.destroy(spec.id());
    }

    private static String cpuOption(String id) throws Exception {
        List<String> argv = ProcessHandle.allProcesses()
                .map(process -> List.of(process.info().arguments().orElse(new String[0])))
                .filter(arguments -> arguments.indexOf("vt-" + id) == 1)
                .findFirst()
                .orElseThrow();
        return argv.get(argv.indexOf("-cpu") + 1);
    }
}
