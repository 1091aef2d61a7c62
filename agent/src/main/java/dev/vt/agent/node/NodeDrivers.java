package dev.vt.agent.node;

import dev.vt.runtime.VmDriver;
import dev.vt.runtime.VmDrivers;
import dev.vt.runtime.container.ContainerConfig;
import dev.vt.runtime.container.ContainerDriver;
import dev.vt.runtime.firecracker.FirecrackerConfig;
import dev.vt.runtime.firecracker.FirecrackerDriver;
import dev.vt.runtime.host.Cgroups;
import dev.vt.runtime.qemu.QemuConfig;
import dev.vt.runtime.qemu.QemuDriver;
import dev.vt.runtime.sim.SimDriver;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Creates the VM drivers that the agent's options select. */
public final class NodeDrivers {
    /** The drivers that run real workloads, in order of preference. */
    private static final List<String> REAL = List.of("firecracker", "qemu", "container");

    private static final Cgroups.Limits GUARD_LIMITS = new Cgroups.Limits(64L << 20, 1000, 8);

    /** The valid values of {@code --driver}. */
    public static final List<String> NAMES = List.of("firecracker", "qemu", "container", "sim");

    private NodeDrivers() {}

    /** Returns the default drivers. The container driver is included only if weak isolation is allowed. */
    public static List<String> defaults(boolean allowWeakIsolation) {
        return allowWeakIsolation ? REAL : List.of("firecracker", "qemu");
    }

    /** Also opens the drivers that are no longer offered, because they may still own VMs. */
    public static VmDrivers open(AgentOptions options) {
        if (!options.hasNetwork()) {
            return VmDrivers.only(SimDriver.standalone());
        }
        List<VmDriver> offered = new ArrayList<>();
        List<VmDriver> retired = new ArrayList<>();
        for (String name : REAL) {
            (options.drivers().contains(name) ? offered : retired).add(open(name, options));
        }
        return new VmDrivers(offered, retired);
    }

    /**
     * Returns the parent cgroup of the VMs. Nodes that share a host have different overlay devices and need different
     * cgroups, because a migrating VM exists on both.
     */
    private static String groups(AgentOptions options) {
        return options.overlayDevice().equals(AgentCommands.OVERLAY_DEVICE)
                ? "vt-vms"
                : "vt-vms-" + options.overlayDevice();
    }

    /** Creates the cgroup of the lease guard beside those of the VMs, and returns its {@code cgroup.procs} files. */
    static List<Path> guardCgroup(AgentOptions options) {
        return Cgroups.detect(groups(options)).create("lease-guard", GUARD_LIMITS);
    }

    private static VmDriver open(String name, AgentOptions options) {
        return switch (name) {
            case "firecracker" ->
                new FirecrackerDriver(
                        FirecrackerConfig.of(options.dataDir(), options.runDir(), options.kernelBundle()));
            case "qemu" ->
                new QemuDriver(QemuConfig.of(
                                options.dataDir().resolve("vm"),
                                options.runDir().resolve("vm"),
                                options.kernelBundle(),
                                options.allowEmulation())
                        .below(groups(options)));
            case "container" ->
                new ContainerDriver(ContainerConfig.of(
                        options.dataDir().resolve("container"),
                        options.runDir().resolve("container"),
                        options.kernelBundle(),
                        options.allowWeakIsolation()));
            default -> throw new IllegalArgumentException("unknown driver " + name);
        };
    }
}
