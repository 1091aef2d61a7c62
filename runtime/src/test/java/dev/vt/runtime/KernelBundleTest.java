package dev.vt.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.testing.KernelBundles;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class KernelBundleTest {
    /** With another size, QEMU can load it over the ACPI tables in the last page of memory, and the guest hangs. */
    @Test
    void initramfsFillsWholePages() throws IOException {
        long size = Files.size(KernelBundle.open(KernelBundles.find()).initramfs());
        assertThat(size % 4096).isZero();
    }
}
