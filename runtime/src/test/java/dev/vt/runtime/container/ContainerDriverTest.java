package dev.vt.runtime.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverContract;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.testing.KernelBundles;
import dev.vt.runtime.testing.TestCgroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The contract with real containers: needs root, crun or runc, and a kernel bundle ({@code guest/bundle.sh}). */
@Tag("slow")
class ContainerDriverTest extends VmDriverContract {
    private static final Path BUNDLE = KernelBundles.find();

    @RegisterExtension
    static final TestCgroups CGROUPS = new TestCgroups("container");

    @TempDir
    static Path directory;

    /** The container's users have no host permissions, and must be able to traverse the directory. */
    @BeforeAll
    static void letThrough() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    }

    @Override
    protected VmDriver newDriver() {
        return new ContainerDriver(config(true, List.of("crun", "runc")));
    }

    @Override
    protected VmDriver newDriverElsewhere() {
        return new ContainerDriver(config(directory.resolve("elsewhere"), true, List.of("crun", "runc")));
    }

    private static ContainerConfig config(boolean allowed, List<String> runtimes) {
        return config(directory, allowed, runtimes);
    }

    private static ContainerConfig config(Path host, boolean allowed, List<String> runtimes) {
        ContainerConfig defaults = ContainerConfig.of(host.resolve("state"), host.resolve("run"), BUNDLE, allowed);
        return new ContainerConfig(
                defaults.stateDir(),
                defaults.runDir(),
                defaults.bundle(),
                defaults.allowed(),
                defaults.firstUid(),
                CGROUPS.parent(),
                runtimes);
    }

    @Override
    protected Path bundle() {
        return BUNDLE;
    }

    @Override
    protected boolean hasBaseSnapshots() {
        return false;
    }

    /** Both runtimes pass the self-test. */
    @Test
    void eitherRuntimeRunsContainers() {
        for (String runtime : List.of("crun", "runc")) {
            try (VmDriver driver = new ContainerDriver(config(true, List.of("not-a-runtime", runtime)))) {
                assertThat(driver.selfTest().unusableReason()).isNull();
                assertThat(driver.selfTest().version()).startsWith(runtime);
                assertThat(driver.selfTest().isolation()).isEqualTo("namespaces (weak)");
            }
        }
    }

    /** Containers run only if the operator allows weak isolation. */
    @Test
    void isUnusableWhereWeakIsolationIsNotAllowed() {
        try (VmDriver driver = new ContainerDriver(config(false, List.of("crun")))) {
            assertThat(driver.selfTest().unusableReason()).contains("not allowed");
        }
    }

    @Override
    protected List<String> leftovers() throws IOException {
        List<String> found = new ArrayList<>();
        for (String child : List.of("state", "run", "oci/crun", "oci/runc")) {
            found.addAll(directories(directory.resolve(child)));
        }
        // Newer versions of crun keep compiled seccomp filters here, for all containers.
        found.remove(directory.resolve("oci/crun/.cache").toString());
        try (Stream<Path> hierarchies = Files.list(Path.of("/sys/fs/cgroup"))) {
            for (Path hierarchy : hierarchies.filter(Files::isDirectory).toList()) {
                found.addAll(directories(hierarchy.resolve(CGROUPS.parent())));
            }
        }
        found.addAll(directories(Path.of("/sys/fs/cgroup", CGROUPS.parent())));
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("--container inst_contract"))
                .forEach(process -> found.add("process " + process.pid()));
        HostCommand.run(List.of("losetup", "--list", "--noheadings", "--output", "BACK-FILE"))
                .lines()
                .filter(file -> file.startsWith(directory.toString()))
                .forEach(file -> found.add("loop device of " + file));
        Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                .filter(mount -> mount.contains(directory.toString()))
                .forEach(mount -> found.add("mount " + mount));
        return found;
    }

    private static List<String> directories(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(Files::isDirectory).map(Path::toString).toList();
        }
    }
}
