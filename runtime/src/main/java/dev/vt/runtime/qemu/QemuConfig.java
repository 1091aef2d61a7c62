package dev.vt.runtime.qemu;

import java.nio.file.Path;

/**
 * The configuration of the QEMU driver.
 *
 * @param stateDir survives a host reboot; one directory per VM with the state needed for adoption
 * @param templateDir saved templates (base snapshots)
 * @param runDir sockets, console and process files; one directory per VM
 * @param bundle the kernel bundle that the self-test boots
 * @param allowEmulation whether guests may run under TCG when KVM does not work
 * @param firstUid VMs get the lowest free uid from here on, up to 1000 of them; the range must not be used otherwise
 * @param cgroupParent the directory in each cgroup hierarchy that holds the VMs' cgroups
 * @param binary QEMU's system emulator, looked up in {@code PATH}
 */
public record QemuConfig(
        Path stateDir,
        Path templateDir,
        Path runDir,
        Path bundle,
        boolean allowEmulation,
        int firstUid,
        String cgroupParent,
        String binary) {
    static final int UIDS = 1000;

    /** The defaults of a node. */
    public static QemuConfig of(Path stateDir, Path runDir, Path bundle, boolean allowEmulation) {
        return new QemuConfig(
                stateDir.toAbsolutePath(),
                stateDir.toAbsolutePath().resolveSibling("vm-templates"),
                runDir.toAbsolutePath(),
                bundle.toAbsolutePath(),
                allowEmulation,
                64_100,
                "vt-vms",
                "qemu-system-x86_64");
    }

    /** Returns a copy with a different cgroup parent. */
    public QemuConfig below(String parent) {
        return new QemuConfig(stateDir, templateDir, runDir, bundle, allowEmulation, firstUid, parent, binary);
    }
}
