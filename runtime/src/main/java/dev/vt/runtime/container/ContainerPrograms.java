package dev.vt.runtime.container;

import dev.vt.runtime.KernelBundle;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.host.HostCommand;
import java.nio.file.Path;
import java.util.List;

/**
 * The programs of a kernel bundle that containers need.
 *
 * @param launcher {@code vt-container}, which mounts a container's file systems on the host
 * @param supportsVolumes false for an older bundle, whose launcher would start the container without its volumes
 */
record ContainerPrograms(Path init, Path launcher, boolean supportsVolumes) {
    // The launcher's exit statuses, from guest/container/host.h.
    static final int EXIT_LOCKED = 75;
    static final int EXIT_WRONG_FILE_SYSTEM = 76;
    static final int EXIT_NOT_MOUNTED = 77;
    static final int EXIT_DAMAGED = 78;
    static final int EXIT_UNSUPPORTED = 79;
    static final int EXIT_NO_SPACE = 80;

    static ContainerPrograms of(Path bundle) {
        Path launcher = KernelBundle.file(bundle, "vt-container");
        return new ContainerPrograms(KernelBundle.file(bundle, "vt-init"), launcher, supportsVolumes(launcher));
    }

    private static boolean supportsVolumes(Path launcher) {
        try {
            return HostCommand.run(List.of(launcher.toString(), "features"))
                    .lines()
                    .anyMatch("volumes"::equals);
        } catch (HostCommand.CommandException e) {
            // An older launcher prints its usage and exits with status 2. Any other failure must not be cached.
            if (String.valueOf(e.getMessage()).contains("is started by vt agent")) {
                return false;
            }
            throw new VmDriverException(VmDriverException.Kind.TRANSIENT, "api", "could not run vt-container", e);
        }
    }
}
