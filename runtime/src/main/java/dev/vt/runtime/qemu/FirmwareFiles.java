package dev.vt.runtime.qemu;

import dev.vt.runtime.Capability;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSpec;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Locates the firmware of Debian's {@code seabios} and {@code ovmf} packages. UEFI variables are not persisted, so the
 * disk's default loader is started.
 */
final class FirmwareFiles {
    private static final Path BIOS = Path.of("/usr/share/seabios/bios-256k.bin");
    private static final Path UEFI = Path.of("/usr/share/ovmf/OVMF.fd");

    private FirmwareFiles() {}

    static boolean areInstalled() {
        return Files.isReadable(BIOS) && Files.isReadable(UEFI);
    }

    static Path of(VmSpec.Firmware firmware) {
        Path file = switch (firmware) {
            case BIOS -> BIOS;
            case UEFI -> UEFI;
        };
        if (!Files.isReadable(file)) {
            throw new VmDriverException(
                    Kind.UNSUPPORTED,
                    Capability.FIRMWARE_BOOT.word(),
                    "no firmware on this node: install the packages seabios and ovmf",
                    null);
        }
        return file;
    }
}
