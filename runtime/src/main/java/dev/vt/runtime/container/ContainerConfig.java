package dev.vt.runtime.container;

import java.nio.file.Path;
import java.util.List;

/**
 * The configuration of the container driver.
 *
 * @param stateDir survives a host reboot; one directory per container with the state needed for adoption
 * @param runDir one directory per container with its bundle, control socket and process file; traversable by other
 *     users
 * @param bundle the kernel bundle, which also contains the container's init
 * @param allowed whether the operator allows tenants to run with this weak isolation
 * @param firstUid each container gets the lowest free block of 65536 uids from here on; the range must not be used
 *     otherwise
 * @param cgroupParent the directory in each cgroup hierarchy that holds the containers' cgroups
 * @param runtimes OCI runtimes in order of preference, looked up in {@code PATH}; the first that passes the self-test
 *     is used
 */
public record ContainerConfig(
        Path stateDir,
        Path runDir,
        Path bundle,
        boolean allowed,
        int firstUid,
        String cgroupParent,
        List<String> runtimes) {
    static final int USERS = 65536;
    static final int RANGES = 4000;
    /** The uids from here to 2³¹ are unassigned: "UIDs, GIDs, … on systemd systems" (systemd.io/UIDS-GIDS). */
    private static final int UNUSED_UIDS = 0x70000000;

    public ContainerConfig {
        runtimes = List.copyOf(runtimes);
    }

    /** The defaults of a node. */
    public static ContainerConfig of(Path stateDir, Path runDir, Path bundle, boolean allowed) {
        return new ContainerConfig(
                stateDir.toAbsolutePath(),
                runDir.toAbsolutePath(),
                bundle.toAbsolutePath(),
                allowed,
                UNUSED_UIDS,
                "vt-vms",
                List.of("crun", "runc"));
    }
}
