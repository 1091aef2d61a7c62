package dev.vt.runtime;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One virtual machine.
 *
 * @param id of the instance or VM, also names its directory
 * @param bootId new at every boot; passed on the kernel command line
 * @param boot what the machine starts
 * @param vcpus 1 or more
 * @param memoryBytes of the guest, a hard cap
 * @param cpuWeight share of CPU and disks among VMs of a node, as cgroup v2 counts it, 1 to 10000
 * @param disks in device order: {@code vda} first
 * @param nics in device order: {@code eth0} first; each beyond it takes the place of a disk
 * @param labels kept with the VM and given back by {@link VmDriver#adopt}
 */
public record VmSpec(
        String id,
        String bootId,
        Boot boot,
        int vcpus,
        long memoryBytes,
        int cpuWeight,
        List<Disk> disks,
        List<Nic> nics,
        Map<String, String> labels) {
    public VmSpec {
        disks = List.copyOf(disks);
        nics = List.copyOf(nics);
        labels = Map.copyOf(labels);
    }

    /** A VM that boots a kernel bundle: every instance, and VMs made from an OCI image. */
    public VmSpec(
            String id,
            String bootId,
            Path kernel,
            int vcpus,
            long memoryBytes,
            int cpuWeight,
            List<Disk> disks,
            List<Nic> nics,
            Map<String, String> labels) {
        this(id, bootId, new Kernel(kernel), vcpus, memoryBytes, cpuWeight, disks, nics, labels);
    }

    /**
     * The kernel bundle's directory, for drivers that boot nothing else.
     *
     * @throws VmDriverException {@code UNSUPPORTED} if the VM boots by firmware
     */
    public Path kernel() {
        return switch (boot) {
            case Kernel kernel -> kernel.bundle();
            case Firmware firmware ->
                throw new VmDriverException(
                        VmDriverException.Kind.UNSUPPORTED,
                        Capability.FIRMWARE_BOOT.word(),
                        "this machine boots kernel bundles, not " + firmware,
                        null);
        };
    }

    public VmSpec withDisks(List<Disk> others) {
        return new VmSpec(id, bootId, boot, vcpus, memoryBytes, cpuWeight, others, nics, labels);
    }

    /** What the machine starts. */
    public sealed interface Boot {}

    /** @param bundle directory of {@code vmlinux}, {@code initramfs.cpio.zst} and {@code bundle.json} */
    public record Kernel(Path bundle) implements Boot {}

    /**
     * The boot loader of the first disk, which brings its own kernel: {@link Capability#FIRMWARE_BOOT}. Such a guest has no init of ours, so
     * nothing answers on its control channel unless the image has put something there.
     */
    public enum Firmware implements Boot {
        BIOS,
        UEFI
    }

    /**
     * @param format of the file behind it; the guest sees plain blocks
     * @param serial what the guest sees as the disk's serial, at most 20 characters
     * @param exclusive the VM locks the file, flock(2), and has no start without; the lock lasts as long as its process
     * @param emptyBytes of a second disk that is an empty ext4 at the start and thrown away at the end: its length. A driver may then put
     *     another empty one in the file's place, which its base snapshot has mounted. 0 for every other disk.
     */
    public record Disk(
            Path path,
            Format format,
            boolean readOnly,
            @Nullable String serial,
            boolean exclusive,
            long emptyBytes) {
        public Disk(Path path, Format format, boolean readOnly, @Nullable String serial, boolean exclusive) {
            this(path, format, readOnly, serial, exclusive, 0);
        }

        public Disk(Path path, boolean readOnly, @Nullable String serial, boolean exclusive) {
            this(path, Format.RAW, readOnly, serial, exclusive);
        }
    }

    public enum Format {
        /** A file or a block device; every driver takes it. */
        RAW,
        /** Only with {@link Firmware}, and never on top of another file. */
        QCOW2
    }

    /** @param tap name of an existing device of the driver's kind: a tap that its user may open, or the end of a pair to be given away */
    public record Nic(String tap, String mac, int mtu) {}
}
