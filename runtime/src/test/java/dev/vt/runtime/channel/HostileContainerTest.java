package dev.vt.runtime.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmSpec.Disk;
import dev.vt.runtime.container.ContainerConfig;
import dev.vt.runtime.container.ContainerDriver;
import dev.vt.runtime.testing.KernelBundles;
import dev.vt.runtime.testing.TestCgroups;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The limits on what root in a container can do to its host. Needs root, and crun or runc. */
@Tag("slow")
final class HostileContainerTest {
    private static final String ID = InitProcess.INSTANCE;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final long MEMORY = 64L << 20;
    private static final long SCRATCH = 32L << 20;

    @RegisterExtension
    static final TestCgroups CGROUPS = new TestCgroups("hostile");

    @TempDir
    Path directory;

    private ContainerDriver driver;
    private Path scratch;
    private final RecordingEvents events = new RecordingEvents();

    @BeforeEach
    void makeContainer() throws Exception {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        ContainerConfig defaults =
                ContainerConfig.of(directory.resolve("state"), directory.resolve("run"), KernelBundles.find(), true);
        driver = new ContainerDriver(new ContainerConfig(
                defaults.stateDir(),
                defaults.runDir(),
                defaults.bundle(),
                true,
                defaults.firstUid(),
                CGROUPS.parent(),
                defaults.runtimes()));
        Path image = GuestVm.buildImage(directory);
        scratch = directory.resolve("scratch");
        GuestVm.run(directory, "truncate", "-s", Long.toString(SCRATCH), scratch.toString());
        GuestVm.run(directory, "mke2fs", "-q", "-t", "ext4", "-m", "0", "-O", "^has_journal", scratch.toString());
        driver.create(new VmSpec(
                ID,
                InitProcess.BOOT,
                KernelBundles.find(),
                1,
                MEMORY,
                100,
                List.of(
                        new Disk(image, true, "root", false),
                        new Disk(scratch, VmSpec.Format.RAW, false, "scratch", true, SCRATCH)),
                List.of(),
                Map.of()));
        driver.start(ID);
    }

    @AfterEach
    void end() {
        driver.destroy(ID);
        driver.close();
    }

    private GuestChannel running(String script) throws Exception {
        GuestChannel channel =
                GuestChannel.open(driver.control(ID), ID, InitProcess.BOOT, 1, Duration.ofSeconds(20), events);
        channel.configure(Configs.with(List.of("sh", "-c", script), Map.of("PATH", "/bin"), List.of(), false), TIMEOUT);
        events.await(GuestStatus.Started.class);
        return channel;
    }

    /** Runs a script as root in the container and returns its stdout and stderr. */
    private static String root(GuestChannel channel, String script) throws InterruptedException {
        ExecRequest request = new ExecRequest(List.of("sh", "-c", script), false, 0, 0, Map.of(), false);
        StringBuilder out = new StringBuilder();
        try (ExecSession session = channel.openExec(request, TIMEOUT)) {
            for (Optional<byte[]> frame = session.receive(); frame.isPresent(); frame = session.receive()) {
                if (frame.get()[0] != 0x11) {
                    out.append(new String(frame.get(), 1, frame.get().length - 1, StandardCharsets.UTF_8));
                }
            }
        }
        return out.toString();
    }

    @Test
    void rootReachesNoDeviceFileSocketOrSettingOfTheHost() throws Exception {
        try (GuestChannel channel = running("sleep 1000")) {
            // Each attempt prints a message if it succeeds.
            List<String> attempts = List.of(
                    "busybox mount -t tmpfs x /srv",
                    "busybox mount -o remount,rw /proc/sys",
                    "busybox umount /proc/sys",
                    "busybox mknod /sda b 8 0 && busybox head -c 1 /sda",
                    "busybox mknod /kmsg c 1 11 && busybox head -c 1 /kmsg",
                    "busybox mknod /mem c 1 1 && busybox head -c 1 /mem",
                    "busybox head -c 1 /proc/kcore | busybox grep -c .",
                    "busybox dmesg",
                    "echo x > /proc/sys/kernel/core_pattern",
                    "echo b > /proc/sysrq-trigger",
                    "echo 1 > /sys/kernel/uevent_helper",
                    "echo 999999999999 > /sys/fs/cgroup/memory/memory.limit_in_bytes",
                    "test -e /sys/fs/cgroup/memory.max && echo max > /sys/fs/cgroup/memory.max",
                    "busybox unshare -r true",
                    "busybox unshare -m true",
                    "busybox nsenter -t 1 -n true",
                    "busybox chroot /proc/1/root/../../.. ls /tmp/" + directory.getFileName(),
                    "busybox date -s 2001-01-01; test $(busybox date +%Y) = 2001",
                    "busybox hostname taken",
                    "busybox ip link add v0 type dummy",
                    "busybox reboot -f",
                    "echo x > /run/vt/init",
                    "busybox ls " + directory);
            for (String attempt : attempts) {
                assertThat(root(channel, "{ " + attempt + "; } > /dev/null 2>&1 && echo it works"))
                        .as(attempt)
                        .isEmpty();
            }
            assertThat(root(channel, "busybox ls /dev").lines())
                    .containsExactlyInAnyOrder(
                            "core", "fd", "full", "mqueue", "null", "ptmx", "pts", "random", "shm", "stderr", "stdin",
                            "stdout", "tty", "urandom", "zero");
            assertThat(root(channel, "busybox grep -c : /proc/net/unix").strip())
                    .as("sockets of the host")
                    .isIn("0", "1", "2", "3");
            assertThat(root(channel, "busybox cat /proc/self/mounts")).doesNotContain(directory.toString());
        }
    }

    /** No container user is a host user, and no process can gain privileges. */
    @Test
    void processesAreUnprivilegedOnTheHost() throws Exception {
        try (GuestChannel channel = running("sleep 1000")) {
            String status = root(channel, "busybox cat /proc/self/status");
            assertThat(status).contains("NoNewPrivs:\t1").contains("Seccomp:\t2");
            long bounding = Long.parseLong(status.replaceAll("(?s).*CapBnd:\\s*([0-9a-f]+).*", "$1"), 16);
            long netAdmin = 1L << 12;
            long sysAdmin = 1L << 21;
            assertThat(bounding & (netAdmin | sysAdmin)).isZero();
            for (ProcessHandle process : processes()) {
                String outside = Files.readString(Path.of("/proc", Long.toString(process.pid()), "status"));
                assertThat(Long.parseLong(outside.replaceAll("(?s).*Uid:\\s*(\\d+).*", "$1")))
                        .isGreaterThanOrEqualTo(ContainerConfig.of(directory, directory, directory, true)
                                .firstUid());
            }
        }
    }

    @Test
    void aForkBombStaysInItsControlGroup() throws Exception {
        try (GuestChannel channel = running("(while :; do sleep 1000 & done) 2> /dev/null; exec sleep 1000")) {
            Await.until(TIMEOUT, () -> processes().size() > 400);
            assertThat(processes()).hasSizeLessThanOrEqualTo(512);
            assertThat(channel.isOpen()).isTrue();
            long begin = System.nanoTime();
            driver.kill(ID);
            assertThat(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begin))
                    .isLessThan(3);
            assertThat(processes()).isEmpty();
        }
    }

    /** A container's writes go to its own disk, whose size is limited. */
    @Test
    void aDiskThatIsFilledIsItsOwn() throws Exception {
        try (GuestChannel channel = running("sleep 1000")) {
            assertThat(root(channel, "busybox dd if=/dev/zero of=/fill bs=1M")).contains("No space left on device");
            assertThat(Files.size(scratch)).isEqualTo(SCRATCH);
            assertThat(root(channel, "busybox dd if=/dev/zero of=/run/vt/fill bs=1M"))
                    .contains("No space left on device");
            assertThat(root(channel, "echo x > /proc/1/fd/1; echo still here")).contains("still here");
            assertThat(driver.console(ID)).isEmpty();
        }
    }

    /**
     * Allocates in one request. A program that grows gradually may first thrash for a minute on its own code pages,
     * which the host's kernel counts as progress.
     */
    @Test
    void outOfMemoryEndsTheWorkloadAndIsToldApart() throws Exception {
        try (GuestChannel channel = running("exec dd if=/dev/zero of=/dev/null bs=512M count=1")) {
            Await.until(TIMEOUT, () -> events.statuses().stream().anyMatch(GuestStatus.Exited.class::isInstance));
            GuestStatus.Exited exited = events.await(GuestStatus.Exited.class);
            assertThat(exited.oom()).isTrue();
            assertThat(exited.signal()).contains(9);
            assertThat(driver.awaitExit(ID, TIMEOUT)).isTrue();
            assertThat(channel.hello().instanceId()).isEqualTo(ID);
        }
    }

    /** Lists the processes in the container's cgroup, as seen by the host. */
    private static List<ProcessHandle> processes() {
        List<ProcessHandle> found = new ArrayList<>();
        for (String hierarchy : List.of("pids", ".")) {
            Path group = Path.of("/sys/fs/cgroup", hierarchy, CGROUPS.parent(), ID, "cgroup.procs");
            if (Files.exists(group)) {
                try {
                    Files.readAllLines(group)
                            .forEach(
                                    pid -> ProcessHandle.of(Long.parseLong(pid)).ifPresent(found::add));
                } catch (IOException e) {
                    return List.of(); // the process exited during the read
                }
            }
        }
        return found;
    }
}
