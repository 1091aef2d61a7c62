package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.runtime.ByteChannelPair;
import dev.vt.runtime.Capability;
import dev.vt.runtime.Connections;
import dev.vt.runtime.DriverFacts;
import dev.vt.runtime.Migration;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverContract;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmSnapshot;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import dev.vt.runtime.channel.GuestChannel;
import dev.vt.runtime.channel.NoGuestEvents;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.host.NetworkNamespace;
import dev.vt.runtime.testing.KernelBundles;
import dev.vt.runtime.testing.TestCgroups;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract with real guests: needs root, QEMU and a kernel bundle ({@code guest/bundle.sh}). */
@Tag("roles")
class QemuDriverTest extends VmDriverContract {
    private static final Path BUNDLE = KernelBundles.find();

    @RegisterExtension
    static final TestCgroups CGROUPS = new TestCgroups("qemu");

    @RegisterExtension
    static final TestCgroups CGROUPS_ELSEWHERE = new TestCgroups("qemu-elsewhere");

    /** Shared by all tests, so that the self-test runs once. */
    @TempDir
    static Path directory;

    @Override
    protected VmDriver newDriver() {
        return driver("", 64_100, CGROUPS.parent());
    }

    @Override
    protected VmDriver newDriverElsewhere() {
        return driver("elsewhere-", 65_100, CGROUPS_ELSEWHERE.parent());
    }

    private static VmDriver driver(String prefix, int firstUid, String cgroups) {
        QemuConfig defaults =
                QemuConfig.of(directory.resolve(prefix + "state"), directory.resolve(prefix + "run"), BUNDLE, true);
        return new QemuDriver(new QemuConfig(
                defaults.stateDir(),
                defaults.templateDir(),
                defaults.runDir(),
                defaults.bundle(),
                defaults.allowEmulation(),
                firstUid,
                cgroups,
                defaults.binary()));
    }

    @Override
    protected Path bundle() {
        return BUNDLE;
    }

    /**
     * The disk lock is the last defence against two VMs sharing a disk, and lasts as long as the first VM's process.
     */
    @Test
    void anExclusiveDiskIsOneVmsAlone() throws Exception {
        Path disk = Files.write(directory.resolve("disk"), new byte[4096]);
        VmDriver driver = newDriver();
        VmSpec first = withDisk(PREFIX + "first", disk, false);
        driver.create(first);
        for (boolean readOnly : new boolean[] {false, true}) {
            VmSpec second = withDisk(PREFIX + "second", disk, readOnly);
            assertThatThrownBy(() -> driver.create(second)).isInstanceOfSatisfying(VmDriverException.class, e -> {
                assertThat(e.kind()).isEqualTo(VmDriverException.Kind.TRANSIENT);
                assertThat(e.detail()).isEqualTo("disk_busy");
            });
            assertThat(driver.state(second.id()).phase()).isEqualTo(VmState.Phase.ABSENT);
        }
        driver.close();

        // The lock is still held under a new driver, as after a restart.
        VmDriver next = newDriver();
        VmSpec second = withDisk(PREFIX + "second", disk, true);
        assertThatThrownBy(() -> next.create(second)).isInstanceOf(VmDriverException.class);
        next.adopt();
        next.destroy(first.id());
        next.create(second);
        next.destroy(second.id());
        next.close();
    }

    @Test
    void aGuestKeepsItsCpuWhenItMovesOrIsRestored() throws Exception {
        String id = PREFIX + "cpu";
        VmSpec plain = spec(id, "boot_1");
        VmSpec nested = new VmSpec(
                id, "boot_1", plain.boot(), 1, plain.memoryBytes(), 100, List.of(), List.of(), Map.of(), true);
        try (VmDriver here = newDriver();
                VmDriver there = newDriverElsewhere()) {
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
        String id = PREFIX + "refused";
        VmSpec larger = new VmSpec(id, "boot_1", BUNDLE, 2, 128L << 20, 100, List.of(), List.of(), Map.of());
        try (VmDriver here = newDriver();
                VmDriver there = newDriverElsewhere();
                Connections connection = Connections.open()) {
            try {
                here.create(spec(id, "boot_1"));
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

    /** What an attacker who escapes from a guest into QEMU has access to. */
    @Test
    void aVmmHasAUserOfItsOwnNoRightsAndOnlyItsOwnFiles() throws Exception {
        try (VmDriver driver = newDriver()) {
            List<Object> users = new ArrayList<>();
            for (String id : List.of(PREFIX + "one", PREFIX + "two")) {
                driver.create(withDisk(id, Files.write(directory.resolve(id + ".raw"), new byte[4096]), false));
                Path process = Path.of("/proc", pid(id));
                users.add(Files.getAttribute(process, "unix:uid"));
                assertThat(Files.readAllLines(process.resolve("status")))
                        .contains(
                                "CapPrm:\t0000000000000000",
                                "CapBnd:\t0000000000000000",
                                "NoNewPrivs:\t1",
                                "Seccomp:\t2");
                assertThat(process.resolve("root/dev").toFile().list()).isSubsetOf("kvm", "null", "urandom");
                String bundle = BUNDLE.toRealPath().toString();
                assertThat(openFiles(process))
                        .isNotEmpty()
                        .allMatch(file -> file.contains(id) || file.startsWith(bundle) || file.startsWith("/dev/"));
            }
            assertThat(users).doesNotHaveDuplicates().doesNotContain(0);
            driver.list().forEach(vm -> driver.destroy(vm.id()));
        }
    }

    /** A shell with QEMU's privileges tries to escape the jail and prints what succeeded (ADR 168). */
    @Test
    void theVmmSandboxHidesTheHostAndCannotMisleadTheAgent() throws Exception {
        String id = PREFIX + "broken";
        String tap = "vtq" + ProcessHandle.current().pid();
        try (VmDriver driver = newDriver();
                ServerSocket service = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            String owner = Integer.toString(driver.tapOwner(id).orElseThrow());
            NetworkNamespace.OWN.run("ip", "tuntap", "add", "dev", tap, "mode", "tap", "user", owner);
            List<VmSpec.Nic> nics = List.of(new VmSpec.Nic(tap, "02:00:00:00:00:07", 1420));
            driver.create(new VmSpec(id, "boot_1", BUNDLE, 1, 128L << 20, 100, List.of(), nics, Map.of()));
            String user =
                    Files.getAttribute(Path.of("/proc", pid(id)), "unix:uid").toString();
            String attempts = """
                    try() { if eval "$1" > /dev/null 2>&1; then echo "$1"; fi; }
                    try 'test -S qmp'
                    try 'grep qemu /proc/1/cmdline'
                    try 'grep java /proc/*/comm'
                    try 'cat /etc/passwd'
                    try 'cat ../../../../../../../etc/passwd'
                    try 'ls /run || ls /tmp || ls /var'
                    try 'touch /x || touch /usr/x || touch /dev/x || touch x'
                    try 'rm -f process'
                    try 'ln -sf /etc/shadow qemu.log'
                    try 'ln -sf ../other/ctl ctl'
                    try 'chmod 777 .'
                    try 'unshare --user true'
                    try 'bash -c "echo > /dev/tcp/127.0.0.1/%d"'
                    try 'grep vt /proc/net/dev'
                    try 'test -e /dev/net/tun'
                    """.formatted(service.getLocalPort());
            String enter = "nsenter --mount --net --pid --ipc --root --wd -t $1 -S $2 -G $2 sh -c \"$3\"";
            String worked = HostCommand.run(List.of("sh", "-c", enter, "sh", pid(id), user, attempts));
            driver.destroy(id);
            assertThat(worked.lines()).containsExactly("test -S qmp", "grep qemu /proc/1/cmdline");
        } finally {
            NetworkNamespace.OWN.removeDevice(tap);
        }
    }

    /**
     * A guest's kernel may deliver the host's first bytes before it reports the connection. A second SYNC would come
     * only after 5 s.
     */
    @Test
    void theFirstSyncOfEveryConnectionIsAnswered() throws Exception {
        String id = PREFIX + "greeted";
        VmSpec spec = withDisk(id, Files.write(directory.resolve(id + ".raw"), new byte[4096]), false);
        try (VmDriver driver = newDriver()) {
            driver.create(spec);
            try {
                driver.start(id);
                for (int i = 0; i < 500; i++) {
                    Duration deadline = Duration.ofMillis(i < 5 ? 60_000 : 4900);
                    GuestChannel.open(driver.control(id), id, spec.bootId(), i, deadline, new NoGuestEvents("none"))
                            .close();
                    driver.pause(id);
                    driver.resume(id);
                }
            } finally {
                driver.destroy(id);
            }
        }
    }

    private static String pid(String id) throws IOException {
        return Files.readString(directory.resolve("run/" + id + "/process")).split(" ")[0];
    }

    private static List<String> openFiles(Path process) throws IOException {
        List<String> files = new ArrayList<>();
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            for (Path descriptor : descriptors.filter(Files::isRegularFile).toList()) {
                files.add(Files.readSymbolicLink(descriptor).toString());
            }
        }
        return files;
    }

    /** The self-test, with a QEMU whose "KVM" guests print and then die because they have no init. */
    @Test
    @Tag("matrix")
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
                BUNDLE,
                allowEmulation,
                64_100,
                CGROUPS.parent(),
                qemu.toString()))) {
            return driver.selfTest();
        }
    }

    /** A disk image boots its own kernel: here, 16-bit code that prints to the serial port. */
    @Test
    void bootsADiskByItsFirmwareAndTakesOthersWhileItRuns() throws Exception {
        Path boot = Files.write(directory.resolve("boot"), BootSector.saying("hello from the disk"));
        Path more = Files.write(directory.resolve("more"), new byte[1 << 20]);
        VmDriver driver = newDriver();
        VmSpec spec = new VmSpec(
                PREFIX + "firmware",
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
        assertThatThrownBy(() -> driver.create(withDisk(PREFIX + "second", more, false)))
                .isInstanceOfSatisfying(
                        VmDriverException.class, e -> assertThat(e.detail()).isEqualTo("disk_busy"));
        driver.close();

        VmDriver next = newDriver();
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
        try (VmDriver first = newDriver()) {
            first.create(here);
            first.start(id);
            awaitConsole(first, id, "hello from the disk");
        }
        try (VmDriver source = newDriver();
                VmDriver target = newDriverElsewhere();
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
                PREFIX + "devices",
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

    private static VmSpec withDisk(String id, Path disk, boolean readOnly) {
        return new VmSpec(
                id,
                "boot_1",
                BUNDLE,
                1,
                128L << 20,
                100,
                List.of(new VmSpec.Disk(disk, readOnly, "volume", true)),
                List.of(),
                Map.of());
    }

    @Override
    protected List<String> leftovers() throws IOException {
        List<String> found = new ArrayList<>();
        for (String child : List.of("state", "run", "elsewhere-state", "elsewhere-run")) {
            Path parent = directory.resolve(child);
            if (Files.isDirectory(parent)) {
                try (Stream<Path> entries = Files.list(parent)) {
                    entries.filter(entry ->
                                    Files.isDirectory(entry) && !entry.toFile().isHidden())
                            .map(Path::toString)
                            .forEach(found::add);
                }
            }
        }
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("vt-" + PREFIX))
                .forEach(process -> found.add("process " + process.pid()));
        for (String hierarchy : List.of("memory", "cpu", "pids", "systemd", ".")) {
            Path groups = Path.of("/sys/fs/cgroup", hierarchy, CGROUPS.parent());
            if (Files.isDirectory(groups)) {
                try (Stream<Path> entries = Files.list(groups)) {
                    entries.filter(entry -> Files.isDirectory(entry))
                            .map(Path::toString)
                            .forEach(found::add);
                }
            }
        }
        return found;
    }
}
