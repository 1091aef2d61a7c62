package dev.vt.runtime;

import java.util.Locale;

/**
 * An optional feature of a driver. {@link DriverFacts#capabilities()} lists those that the self-test found to work on
 * this host; a call that needs any other fails with {@code UNSUPPORTED}.
 */
public enum Capability {
    /** {@link VmDriver#pause} and {@link VmDriver#resume}. */
    PAUSE,
    /** {@link VmDriver#console} returns the guest's console output. */
    CONSOLE,
    STATS,
    /** {@link VmDriver#restore(BaseSnapshot, VmSpec)}: instances start from a snapshot of their shape. */
    BASE_SNAPSHOT,
    /**
     * {@link VmDriver#restoreStandby} and {@link VmDriver#takeStandby}: standby VMs are restored before they are
     * needed.
     */
    STANDBY,
    /** {@link VmDriver#snapshot} with memory, and {@link VmDriver#restore(VmSnapshot, VmSpec)}. */
    FULL_SNAPSHOT,
    /** {@link VmDriver#snapshot} of the disks alone. */
    DISK_SNAPSHOT,
    /** {@link VmDriver#suspend} and {@link VmDriver#wake}. */
    SUSPEND,
    /** {@link VmDriver#clone(String, VmSpec)}. */
    CLONE,
    /** {@link VmDriver#growDisk}. */
    GROW_DISK,
    /** {@link VmDriver#resize}. */
    RESIZE,
    /** {@link VmDriver#attachDisk} and {@link VmDriver#detachDisk}. */
    HOT_DISK,
    /** {@link VmDriver#migrateTo} and {@link VmDriver#migrateFrom}. */
    LIVE_MIGRATION,
    /** {@link VmDriver#pressPowerButton}. */
    POWER_BUTTON,
    /** {@link VmSpec.Firmware}: the guest boots its own kernel from its first disk. */
    FIRMWARE_BOOT,
    /** {@link VmSpec#nested}: the guest sees {@code svm} or {@code vmx}. */
    NESTED_VIRTUALIZATION;

    /** Returns the published name, such as {@code full_snapshot}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
