package dev.vt.runtime.firecracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.runtime.BaseSnapshot;
import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverContract;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState.Phase;
import dev.vt.runtime.firecracker.fake.FakeInstallation;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.host.NetworkNamespace;
import dev.vt.runtime.testing.KernelBundles;
import dev.vt.runtime.testing.TestCgroups;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The contract against a fake Firecracker: processes, jails, uids, cgroups, locks and sockets are real, and the guest
 * is simulated. Needs root and a kernel bundle.
 */
@Tag("slow")
class FirecrackerDriverTest extends VmDriverContract {
    private static final Path BUNDLE = KernelBundles.find();
    private static final String ID = "inst_contract_fc";

    @RegisterExtension
    static final TestCgroups CGROUPS = new TestCgroups("firecracker");

    @TempDir
    static Path directory;

    private static FakeInstallation installed;

    @BeforeAll
    static void install() throws Exception {
        installed = FakeInstallation.in(directory);
    }

    static FirecrackerConfig config(Path directory, FakeInstallation installed, Path bundle) {
        return new FirecrackerConfig(
                directory.resolve("state"),
                directory.resolve("snapshots"),
                directory.resolve("run"),
                directory.resolve("jail"),
                bundle,
                installed.binaries(),
                installed.pins(),
                // The fake does not use KVM, and not every test machine has it.
                Path.of("/dev/null"),
                66_000,
                CGROUPS.parent());
    }

    @Override
    protected VmDriver newDriver() {
        return new FirecrackerDriver(config(directory, installed, BUNDLE));
    }

    @Override
    protected VmDriver newDriverElsewhere() {
        return new FirecrackerDriver(config(directory.resolve("elsewhere"), installed, BUNDLE));
    }

    @Override
    protected Path bundle() {
        return BUNDLE;
    }

    @AfterEach
    void behave() throws Exception {
        installed.misbehave();
    }

    private VmSpec withDisks(String id, Path disk, boolean readOnly) {
        return spec(id, "boot_1").withDisks(List.of(new VmSpec.Disk(disk, readOnly, null, true)));
    }

    /** The VMM has its own user, no capabilities and a seccomp filter, and sees nothing of other VMs in its jail. */
    @Test
    void theVmmIsConfined() throws Exception {
        Path disk = Files.write(directory.resolve("confined"), new byte[4096]);
        try (VmDriver driver = newDriver()) {
            driver.create(withDisks(ID, disk, false));
            driver.start(ID);
            int uid = driver.tapOwner(ID).orElseThrow();
            ProcessHandle vmm = ProcessHandle.allProcesses()
                    .filter(process ->
                            process.info().commandLine().orElse("").contains("FakeFirecracker --id inst-contract-fc"))
                    .findFirst()
                    .orElseThrow();
            List<String> status = Files.readAllLines(Path.of("/proc/" + vmm.pid() + "/status"));
            assertThat(status)
                    .contains(
                            "Uid:\t%1$d\t%1$d\t%1$d\t%1$d".formatted(uid),
                            "Gid:\t%1$d\t%1$d\t%1$d\t%1$d".formatted(uid))
                    .contains("CapEff:\t0000000000000000", "Seccomp:\t2")
                    .anyMatch(line -> line.matches("NSpid:\t\\d+\t\\d+"));
            Path jail = directory.resolve("jail/firecracker/inst-contract-fc/root");
            assertThat(jail.resolve("disk0")).as("mounted only for the VM").isEmptyFile();
            assertThat(Files.getAttribute(disk, "unix:uid")).isEqualTo(uid);
            String swap =
                    "cd $1 && setpriv --reuid $2 --regid $2 --clear-groups ln -sf ../../other/v/api api || echo refused";
            Path sockets = directory.resolve("run/" + ID + "/v");
            assertThat(sockets.resolve("api")).exists();
            assertThat(HostCommand.run(List.of("sh", "-c", swap, "sh", sockets.toString(), Integer.toString(uid))))
                    .contains("refused");
            driver.destroy(ID);
            assertThat(jail).doesNotExist();
        }
    }

    /**
     * The disk lock is the last defence against two writers (ADR 58). The keeper holds it for as long as the VMM
     * runs.
     */
    @Test
    void anExclusiveDiskIsOneVmsAlone() throws Exception {
        Path disk = Files.write(directory.resolve("disk"), new byte[4096]);
        try (VmDriver driver = newDriver()) {
            driver.create(withDisks(ID, disk, false));
        }
        try (VmDriver next = newDriver()) {
            for (boolean readOnly : new boolean[] {false, true}) {
                VmSpec second = withDisks(ID + "b", disk, readOnly);
                assertThatThrownBy(() -> next.create(second)).isInstanceOfSatisfying(VmDriverException.class, e -> {
                    assertThat(e.kind()).isEqualTo(VmDriverException.Kind.TRANSIENT);
                    assertThat(e.detail()).isEqualTo("disk_busy");
                });
            }
            next.adopt();
            next.kill(ID);
            next.create(withDisks(ID + "b", disk, true));
            next.destroy(ID);
            next.destroy(ID + "b");
        }
    }

    /** Any failed API call gives an error that names it, and leaves nothing behind. */
    @Test
    @Tag("matrix")
    void aVmmThatFailsAtAnyCallLeavesNothingBehind() throws Exception {
        Path disk = Files.write(directory.resolve("disk"), new byte[4096]);
        try (VmDriver driver = newDriver()) {
            driver.selfTest();
            for (String fault : List.of(
                    "GET / die",
                    "PUT /logger garble",
                    "PUT /machine-config refuse",
                    "PUT /drives/disk0 die",
                    "PUT /vsock refuse",
                    "PUT /entropy garble")) {
                installed.misbehave(fault);
                assertThatThrownBy(() -> driver.create(withDisks(ID, disk, false)))
                        .as(fault)
                        .isInstanceOfSatisfying(
                                VmDriverException.class,
                                e -> assertThat(e.kind()).isEqualTo(VmDriverException.Kind.TRANSIENT));
                assertThat(leftovers()).as(fault).isEmpty();
            }
            installed.misbehave("PUT /actions hang");
            driver.create(withDisks(ID, disk, false));
            assertThatThrownBy(() -> driver.start(ID)).hasMessageContaining("did not answer PUT /actions");
            driver.destroy(ID);
        }
    }

    @Test
    void aVmmWithoutItsFiltersDoesNotRun() throws Exception {
        try (VmDriver driver = newDriver()) {
            driver.selfTest();
            installed.misbehave("seccomp off");
            driver.create(spec(ID, "boot_1"));
            assertThatThrownBy(() -> driver.start(ID))
                    .isInstanceOfSatisfying(
                            VmDriverException.class, e -> assertThat(e.detail()).isEqualTo("seccomp"));
            assertThat(driver.state(ID).phase()).isEqualTo(Phase.STOPPED);
            driver.destroy(ID);
        }
    }

    /** An agent that crashes between two calls leaves a VM that cannot be completed. */
    @Test
    void aHalfMadeMachineIsNotAdopted() throws Exception {
        try (VmDriver driver = newDriver()) {
            driver.create(spec(ID, "boot_1"));
        }
        Files.delete(directory.resolve("run").resolve(ID).resolve("complete"));
        try (VmDriver driver = newDriver()) {
            driver.adopt();
            assertThat(driver.state(ID).phase()).isEqualTo(Phase.STOPPED);
            driver.destroy(ID);
        }
    }

    @Test
    void theConsoleIsThereAfterTheEndAndWithoutAnAgent() throws Exception {
        try (VmDriver driver = newDriver()) {
            driver.create(spec(ID, "boot_1"));
            driver.start(ID);
        }
        ProcessHandle.allProcesses()
                .filter(process ->
                        process.info().commandLine().orElse("").contains("FakeFirecracker --id inst-contract-fc"))
                .forEach(ProcessHandle::destroyForcibly);
        Path ended = directory.resolve("run").resolve(ID).resolve("ended");
        long deadline = System.nanoTime() + Duration.ofSeconds(10).toNanos();
        while (!Files.exists(ended) && System.nanoTime() < deadline) {
            Thread.onSpinWait();
        }
        try (VmDriver driver = newDriver()) {
            driver.adopt();
            assertThat(driver.state(ID).phase()).isEqualTo(Phase.STOPPED);
            assertThat(new String(driver.console(ID), StandardCharsets.UTF_8)).contains("a simulated guest boots");
            driver.destroy(ID);
        }
    }

    /** A snapshot names its template's tap, which no longer exists; the VM uses its own. */
    @Test
    void aRestoredVmHasItsOwnTap() throws Exception {
        String tap = "vtfc" + ProcessHandle.current().pid() % 100_000;
        try (VmDriver driver = newDriver()) {
            String owner = Integer.toString(driver.tapOwner(ID).orElseThrow());
            NetworkNamespace.OWN.run("ip", "tuntap", "add", "dev", tap, "mode", "tap", "user", owner);
            VmSpec spec = new VmSpec(
                    ID,
                    "boot_1",
                    BUNDLE,
                    1,
                    128L << 20,
                    100,
                    List.of(),
                    List.of(new VmSpec.Nic(tap, "02:00:00:00:00:07", 1420)),
                    Map.of());
            driver.takeBaseSnapshot(spec);
            BaseSnapshot snapshot = driver.baseSnapshot(spec).orElseThrow();
            driver.restore(snapshot, spec);
            assertThat(driver.state(ID).phase()).isEqualTo(Phase.PAUSED);
            driver.destroy(ID);
        } finally {
            NetworkNamespace.OWN.removeDevice(tap);
        }
    }

    @Override
    protected List<String> leftovers() throws IOException {
        return leftovers(
                CGROUPS.parent(),
                Stream.of("state", "run", "jail/firecracker")
                        .map(directory::resolve)
                        .toList());
    }

    static List<String> leftovers(String cgroups, List<Path> parents) throws IOException {
        List<String> found = new ArrayList<>();
        for (Path parent : parents) {
            addDirectories(parent, found);
        }
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("--id inst-contract"))
                .forEach(process -> found.add("process " + process.pid()));
        for (String hierarchy : List.of("memory", "cpu", "pids", "systemd", ".")) {
            addDirectories(Path.of("/sys/fs/cgroup", hierarchy, cgroups), found);
        }
        return found;
    }

    private static void addDirectories(Path parent, List<String> found) throws IOException {
        if (Files.isDirectory(parent)) {
            try (Stream<Path> entries = Files.list(parent)) {
                entries.filter(entry -> Files.isDirectory(entry))
                        .map(Path::toString)
                        .forEach(found::add);
            }
        }
    }
}
