package dev.vt.runtime.qemu;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverContract;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.testing.KernelBundles;
import dev.vt.runtime.testing.TestCgroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** A host for real QEMU guests, shared by the tests of a class so that the self-test runs once. Fails a test that leaves a VM behind. */
final class QemuHost implements AfterEachCallback, AfterAllCallback {
    static final Path BUNDLE = KernelBundles.find();
    static final String PREFIX = VmDriverContract.PREFIX;

    private final String name;
    private final int firstUid;
    private final Supplier<Path> directory;
    private final TestCgroups cgroups;

    /** Test classes run in parallel, so each host needs its own range of users. */
    QemuHost(String name, int firstUid, Supplier<Path> directory) {
        this.name = name;
        this.firstUid = firstUid;
        this.directory = directory;
        cgroups = new TestCgroups("qemu-" + name);
    }

    static VmSpec spec(String id) {
        return spec(id, List.of());
    }

    static VmSpec withDisk(String id, Path disk, boolean readOnly) {
        return spec(id, List.of(new VmSpec.Disk(disk, readOnly, "volume", true)));
    }

    private static VmSpec spec(String id, List<VmSpec.Disk> disks) {
        return new VmSpec(id, "boot_1", BUNDLE, 1, 128L << 20, 100, disks, List.of(), Map.of());
    }

    /** Each driver can adopt the VMs of the previous one. */
    VmDriver newDriver() {
        QemuConfig defaults = QemuConfig.of(stateDir(), runDir(), BUNDLE, true);
        return new QemuDriver(new QemuConfig(
                defaults.stateDir(),
                defaults.templateDir(),
                defaults.runDir(),
                defaults.bundle(),
                defaults.allowEmulation(),
                firstUid,
                cgroups.parent(),
                defaults.binary()));
    }

    String pid(String id) throws IOException {
        return Files.readString(runDir().resolve(id).resolve("process")).split(" ")[0];
    }

    /** Lists the directories, cgroups and processes of VMs. */
    List<String> leftovers() throws IOException {
        List<Path> parents = new ArrayList<>(List.of(stateDir(), runDir()));
        for (String hierarchy : List.of("memory", "cpu", "pids", "systemd", ".")) {
            parents.add(Path.of("/sys/fs/cgroup", hierarchy, cgroups.parent()));
        }
        List<String> found = new ArrayList<>();
        for (Path parent : parents) {
            if (Files.isDirectory(parent)) {
                try (Stream<Path> entries = Files.list(parent)) {
                    entries.filter(entry ->
                                    Files.isDirectory(entry) && !entry.toFile().isHidden())
                            .map(Path::toString)
                            .forEach(found::add);
                }
                // The cgroups of templates are next to the parent.
                try (var templates = Files.newDirectoryStream(parent.resolve(".."), cgroups.parent() + ".*")) {
                    templates.forEach(template -> found.add(template.toString()));
                }
            }
        }
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("vt-" + PREFIX))
                .forEach(process -> found.add("process " + process.pid()));
        return found;
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        List<String> left = leftovers();
        if (!left.isEmpty()) {
            try (VmDriver driver = newDriver()) {
                driver.adopt();
                driver.list().forEach(vm -> driver.destroy(vm.id()));
            }
        }
        assertThat(left).isEmpty();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        cgroups.afterAll(context);
    }

    private Path stateDir() {
        return directory.get().resolve(name + "-state");
    }

    private Path runDir() {
        return directory.get().resolve(name + "-run");
    }
}
