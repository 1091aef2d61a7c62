package dev.vt.runtime.firecracker;

import java.nio.file.Path;

/**
 * The configuration of the Firecracker driver.
 *
 * @param stateDir survives a host reboot; one directory per VM with the state needed for adoption
 * @param snapshotDir base snapshots
 * @param runDir sockets, pipes and process files, in one directory per VM; must be short, since a socket's path has at
 *     most 107 bytes
 * @param jailDir the jailer's {@code --chroot-base-dir}, on a file system that allows devices and executables
 * @param bundle the kernel bundle that the self-test boots
 * @param binaries directory with {@code firecracker} and {@code jailer}
 * @param pins file that lists the versions that may run: see {@link PinnedBinaries}
 * @param kvm the KVM device, which must exist
 * @param firstUid VMs get the lowest free uid from here on, up to 1000 of them; the range must not be used otherwise
 * @param cgroupParent the directory in each cgroup hierarchy that holds the VMs' cgroups
 */
public record FirecrackerConfig(
        Path stateDir,
        Path snapshotDir,
        Path runDir,
        Path jailDir,
        Path bundle,
        Path binaries,
        Path pins,
        Path kvm,
        int firstUid,
        String cgroupParent) {
    /** The default directory of the Firecracker and jailer binaries. */
    public static final Path BINARIES = Path.of("/usr/lib/vt/firecracker");

    public static final Path PINS = Path.of("/etc/vt/firecracker.pins");

    static final int UIDS = 1000;

    /**
     * The defaults of a node.
     *
     * @param dataDir of the agent
     * @param runDir of the agent
     */
    public static FirecrackerConfig of(Path dataDir, Path runDir, Path bundle) {
        Path data = dataDir.toAbsolutePath().resolve("firecracker");
        return new FirecrackerConfig(
                data.resolve("vm"),
                data.resolve("snapshots"),
                runDir.toAbsolutePath().resolve("fc"),
                data.resolve("jail"),
                bundle.toAbsolutePath(),
                BINARIES,
                PINS,
                Path.of("/dev/kvm"),
                66_000,
                "vt-vms");
    }
}
