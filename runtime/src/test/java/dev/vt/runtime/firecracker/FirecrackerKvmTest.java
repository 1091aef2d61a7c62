package dev.vt.runtime.firecracker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDriverContract;
import dev.vt.runtime.testing.KernelBundles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * The contract with real guests on KVM: {@code ./dev test kvm}. Needs root, a working {@code /dev/kvm}, and Firecracker
 * installed and pinned as in docs/guides/firecracker.md. It only runs on request, so it fails instead of skipping if
 * one of them is missing.
 */
@Tag("kvm")
class FirecrackerKvmTest extends VmDriverContract {
    private static final Path BUNDLE = KernelBundles.find();

    @TempDir
    static Path directory;

    @BeforeAll
    static void requireKvm() {
        try (VmDriver driver = new FirecrackerDriver(config(directory))) {
            assertThat(driver.selfTest().unusableReason()).isNull();
        }
    }

    private static FirecrackerConfig config(Path home) {
        return FirecrackerConfig.of(home, home.resolve("run"), BUNDLE);
    }

    @Override
    protected VmDriver newDriver() {
        return new FirecrackerDriver(config(directory));
    }

    @Override
    protected VmDriver newDriverElsewhere() {
        return new FirecrackerDriver(config(directory.resolve("elsewhere")));
    }

    @Override
    protected Path bundle() {
        return BUNDLE;
    }

    @Override
    protected List<String> leftovers() throws IOException {
        return FirecrackerDriverTest.leftovers(
                "vt-vms",
                List.of(
                        directory.resolve("firecracker/vm"),
                        directory.resolve("run/fc"),
                        directory.resolve("firecracker/jail/firecracker")));
    }
}
