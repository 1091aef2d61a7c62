package dev.vt.runtime.container;

import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decides which disks the host may mount for a container, and builds the command line that does so. Pure. */
final class LaunchCommand {
    /** The root image and the scratch disk. */
    static final int OWN_DISKS = 2;

    static final int MAX_VOLUMES = 8;

    private LaunchCommand() {}

    /**
     * Refuses every disk that a VM could have written, such as the persistent disks of a standalone VM.
     *
     * @throws VmDriverException {@code UNSUPPORTED}
     */
    static void requireSupported(VmSpec spec) {
        List<VmSpec.Disk> disks = spec.disks();
        if (disks.size() > OWN_DISKS + MAX_VOLUMES || spec.nics().size() > 1) {
            throw unsupported("a container has at most " + MAX_VOLUMES + " volumes and one network interface");
        }
        if (disks.size() > 1 && disks.get(1).emptyBytes() == 0
                || disks.stream().skip(OWN_DISKS).anyMatch(disk -> disk.hostMount() == null)) {
            throw unsupported("the host does not mount a disk that a VM could have written");
        }
    }

    /** @param directory the container's run directory */
    static List<String> of(
            VmSpec spec,
            Path directory,
            int firstUid,
            ContainerPrograms programs,
            OciRuntime runtime,
            List<String> bindArguments) {
        List<String> argv = new ArrayList<>(List.of(
                programs.launcher().toString(),
                "--dir",
                directory.toString(),
                "--first-uid",
                Integer.toString(firstUid),
                "--init",
                programs.init().toString(),
                // crun takes a host with both versions of control groups for one that has the second alone.
                "--hide",
                "/sys/fs/cgroup/unified"));
        if (!spec.disks().isEmpty()) {
            argv.addAll(List.of("--root", spec.disks().getFirst().path().toString()));
        }
        if (spec.disks().size() > 1) {
            argv.addAll(List.of("--scratch", spec.disks().get(1).path().toString()));
        }
        argv.addAll(ContainerVolumes.arguments(spec));
        argv.addAll(bindArguments);
        spec.nics().forEach(nic -> argv.addAll(List.of("--nic", nic.tap())));
        argv.add("--");
        argv.addAll(runtime.createCommand(spec.id()));
        return argv;
    }

    /** Returns the detail code if the exit status means that a disk could not be mounted. */
    static Optional<String> diskFailure(int status) {
        return switch (status) {
            case ContainerPrograms.EXIT_LOCKED -> Optional.of("disk_busy");
            case ContainerPrograms.EXIT_WRONG_FILE_SYSTEM -> Optional.of("fs_mismatch");
            case ContainerPrograms.EXIT_NOT_MOUNTED -> Optional.of("mount_failed");
            default -> Optional.empty();
        };
    }

    private static VmDriverException unsupported(String message) {
        return new VmDriverException(Kind.UNSUPPORTED, "device", message, null);
    }
}
