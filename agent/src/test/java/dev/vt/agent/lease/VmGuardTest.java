package dev.vt.agent.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.testing.Await;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real guard against processes that stand in for VMs. */
class VmGuardTest {
    private static final String BOOT = ProcessIdentity.currentHostBoot();
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final long FAR_MS = 60_000;

    @TempDir
    Path directory;

    private final Process vm = new ProcessBuilder("sleep", "60").start();
    private final ProcessIdentity identity = ProcessIdentity.of(vm.pid()).orElseThrow();

    VmGuardTest() throws IOException {}

    private VmGuard guard(String boot) {
        return new VmGuard(directory, boot, () -> List.of(directory.resolve("cgroup.procs")));
    }

    @AfterEach
    void theGuardExitsOnceNothingIsLeftToGuard() throws IOException {
        var guard = guard(BOOT).process();
        vm.destroyForcibly();
        Await.until(
                "the guard exits",
                PATIENCE,
                () -> guard.filter(ProcessIdentity::isAlive).isEmpty());
    }

    @Test
    void killsAtTheDeadlineWithoutAnyHelpFromTheAgent() throws Exception {
        long deadline = BootClock.millis() + 1000;
        guard(BOOT).enforce(1, deadline, Map.of("vm_1", identity));

        assertThat(vm.waitFor(PATIENCE)).isTrue();
        assertThat(BootClock.millis()).isGreaterThanOrEqualTo(deadline);
        assertThat(vm.exitValue()).as("SIGKILL").isEqualTo(128 + 9);
        Await.until(
                "logged", () -> Files.readString(directory.resolve("guard.log")).contains("vm killed vm=vm_1"));
    }

    @Test
    void outlivesItsAgentAndObeysTheNextOne() throws Exception {
        long deadline = BootClock.millis() + FAR_MS;
        VmGuard first = guard(BOOT);
        first.enforce(1, deadline, Map.of("vm_1", identity));
        ProcessIdentity guard = first.process().orElseThrow();
        assertThat(directory.resolve("cgroup.procs")).hasContent(Long.toString(guard.pid()));
        ProcessHandle.of(guard.pid()).orElseThrow().destroy();

        VmGuard second = guard(BOOT);
        assertThat(second.deadline(1)).hasValue(deadline);
        assertThat(second.deadline(2)).as("other terms").isEmpty();
        assertThat(guard("another-boot").deadline(1)).isEmpty();
        assertThat(vm.waitFor(Duration.ofMillis(500))).isFalse();
        assertThat(second.process()).as("SIGTERM is ignored").contains(guard);
        assertThat(ProcessHandle.current().descendants()).noneMatch(child -> child.pid() == guard.pid());
        assertThat(guard.residentBytes()).isLessThan(8L << 20);

        second.enforce(1, BootClock.millis(), Map.of("vm_1", identity));
        assertThat(vm.waitFor(PATIENCE)).isTrue();
    }

    @Test
    void isStartedAgainIfItWasKilled() throws Exception {
        VmGuard guard = guard(BOOT);
        guard.enforce(1, BootClock.millis() + FAR_MS, Map.of("vm_1", identity));
        guard.process().orElseThrow().kill();
        Await.until("dead", () -> guard.process().isEmpty());

        guard.enforce(1, BootClock.millis(), Map.of("vm_1", identity));

        assertThat(vm.waitFor(PATIENCE)).isTrue();
    }

    @Test
    void sparesAProcessThatReusesThePidOfAVm() throws Exception {
        Process other = new ProcessBuilder("sleep", "60").start();
        try {
            ProcessIdentity earlier = new ProcessIdentity(other.pid(), 1, BOOT);
            guard(BOOT).enforce(1, 0, Map.of("vm_0", earlier, "vm_1", identity));

            assertThat(vm.waitFor(PATIENCE)).isTrue();
            assertThat(other.waitFor(Duration.ofMillis(300))).isFalse();
        } finally {
            other.destroyForcibly();
        }
    }
}
