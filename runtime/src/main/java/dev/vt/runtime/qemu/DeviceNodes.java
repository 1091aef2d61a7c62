package dev.vt.runtime.qemu;

import dev.vt.runtime.host.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The minimal {@code /dev} directories of jailed VMs, one with {@code kvm} and one without. They are created once and
 * owned by root, so a VM cannot change them.
 */
final class DeviceNodes {
    /** Hidden, because every other directory in the run directory belongs to a VM. */
    private static final String NAME = ".dev";

    private static final String MAKE = """
            set -eu
            for kind in plain kvm; do
                mkdir -p "$1/$kind"
                mknod -m 0666 "$1/$kind/null" c 1 3
                mknod -m 0444 "$1/$kind/urandom" c 1 9
            done
            mknod -m 0666 "$1/kvm/kvm" c 10 232
            chmod 0755 "$1" "$1"/*
            """;

    private final Path directory;

    /** @param runDir of the driver */
    DeviceNodes(Path runDir) throws IOException {
        this.directory = runDir.resolve(NAME);
        if (!Files.isDirectory(directory)) {
            Path fresh = runDir.resolve(NAME + ".new");
            HostCommand.run(List.of("rm", "-rf", fresh.toString()));
            HostCommand.run(List.of("sh", "-c", MAKE, "sh", fresh.toString()));
            Files.move(fresh, directory);
        }
    }

    /** The directory for a VM with this accelerator. */
    Path of(Accelerator accelerator) {
        return directory.resolve(accelerator == Accelerator.KVM ? "kvm" : "plain");
    }
}
