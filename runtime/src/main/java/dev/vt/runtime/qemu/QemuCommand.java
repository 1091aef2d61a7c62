package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.os.Spawn;
import dev.vt.runtime.KernelBundle;
import dev.vt.runtime.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Builds QEMU's command line for one VM. Pure. Descriptor numbers are those that {@code launch.sh} opens or inherits. A
 * VM that boots a kernel bundle is a {@code microvm}; one that boots by firmware is a {@code q35}, with slots for
 * hot-plugged disks.
 */
final class QemuCommand {
    /** Descriptors 5 to 9; also what fits beside serial, entropy and network on eight virtio-mmio transports. */
    static final int MAX_DISKS = 5;

    static final int CONSOLE_BYTES = 262_144;
    static final String CONTROL_SOCKET = "ctl";
    static final String QMP_SOCKET = "qmp";
    /** The first serial port of a VM that boots by firmware. Other VMs have an output-only ring buffer. */
    static final String SERIAL_SOCKET = "serial";
    /** A second monitor, used to pass file descriptors. */
    static final String FILES_SOCKET = "files";

    /** The number of hot-plug slots of a {@code q35}. */
    static final int HOT_DISKS = 8;

    private static final int FIRST_DISK_FD = 5;
    private static final List<String> NO_ANNOUNCEMENTS = List.of("-global", "migration.announce-rounds=0");
    private static final String FILES_MONITOR = "unix:" + FILES_SOCKET + ",server=on,wait=off";

    /**
     * The size of a template's placeholder disks. The guest remembers it and no real disk may be larger, so it is
     * ext4's maximum file size.
     */
    private static final long PLACEHOLDER_BYTES = 1L << 44;

    /** The descriptor set of a saved state. Those of the disks start at 1. */
    static final int STATE_SET = 0;

    static final String STATE_URI = "file:/dev/fdset/" + STATE_SET;

    private QemuCommand() {}

    /** Returns the command line that boots a kernel bundle. */
    static List<String> boot(
            String binary, VmSpec spec, KernelBundle bundle, Accelerator accelerator, OptionalLong tscKhz) {
        List<String> argv = machine(binary, spec, accelerator);
        addDevices(argv, spec);
        addKernel(argv, kernelLine(spec, bundle, accelerator, tscKhz));
        return List.copyOf(argv);
    }

    /**
     * Returns the command line that boots from the first disk. {@code launch.sh} opens the firmware as descriptor 4.
     */
    static List<String> firmware(String binary, VmSpec spec, Accelerator accelerator) {
        List<String> argv = machine(binary, spec, accelerator);
        addDevices(argv, spec);
        return List.copyOf(argv);
    }

    private static boolean isPc(VmSpec spec) {
        return spec.boot() instanceof VmSpec.Firmware;
    }

    /** {@code virtio-blk-device} or {@code virtio-blk-pci}: a {@code microvm} has no PCI bus. */
    private static String virtio(VmSpec spec, String kind) {
        return "virtio-" + kind + (isPc(spec) ? "-pci" : "-device");
    }

    /**
     * Like {@link #boot}, for a template, with placeholder disks and unconnected taps. If the guest mounts a scratch
     * disk, it is descriptor 5.
     */
    static List<String> template(
            String binary,
            VmSpec spec,
            TemplateShape shape,
            KernelBundle bundle,
            Accelerator accelerator,
            OptionalLong tscKhz) {
        List<String> argv = machine(binary, spec, accelerator);
        boolean mounts = shape.scratchBytes() > 0;
        for (int i = 0; i < shape.disks().size(); i++) {
            if (mounts && i == TemplateScratch.INDEX) {
                addDisk(argv, spec, i, shape.disks().get(i), FIRST_DISK_FD);
            } else {
                addEmptyDisk(argv, i, shape.disks().get(i));
            }
        }
        addNics(argv, spec);
        addKernel(
                argv,
                kernelLine(spec, bundle, accelerator, tscKhz) + " vt.template=1 vt.same_devices=1"
                        + (mounts ? " vt.scratch=1" : ""));
        return List.copyOf(argv);
    }

    private static void addEmptyDisks(List<String> argv, List<VmSpec.Disk> disks) {
        for (int i = 0; i < disks.size(); i++) {
            addEmptyDisk(argv, i, disks.get(i));
        }
    }

    private static void addEmptyDisk(List<String> argv, int index, VmSpec.Disk disk) {
        argv.add("-blockdev");
        argv.add("driver=null-co,node-name=" + emptyNode(index) + ",size=" + PLACEHOLDER_BYTES
                + ",read-zeroes=on,read-only=" + onOff(disk.readOnly()));
        argv.add("-device");
        argv.add("virtio-blk-device,id=" + diskDevice(index) + disk(emptyNode(index), disk));
    }

    /** Returns the name of a placeholder block node. */
    static String emptyNode(int index) {
        return "empty" + index;
    }

    /** Returns the id of a guest device whose disk is attached later. */
    static String diskDevice(int index) {
        return "place" + index;
    }

    /** Like {@link #restore}, with a real network and placeholder disks, which {@link StandbyDisks} replaces. */
    static List<String> standby(String binary, QemuVersion version, VmSpec spec, Accelerator accelerator) {
        List<String> argv = machine(binary, spec, accelerator);
        argv.addAll(List.of("-qmp", FILES_MONITOR));
        addEmptyDisks(argv, spec.disks());
        addNics(argv, spec);
        addState(argv, version);
        return List.copyOf(argv);
    }

    /** Like {@link #boot}, but restores a saved state, which {@code launch.sh} opens as descriptor 3. */
    static List<String> restore(String binary, QemuVersion version, VmSpec spec, Accelerator accelerator) {
        List<String> argv = machine(binary, spec, accelerator);
        addDevices(argv, spec);
        addState(argv, version);
        return List.copyOf(argv);
    }

    /** Like {@link #boot}, but waits for an incoming migration that is set up through the monitor. */
    static List<String> incoming(String binary, VmSpec spec, Accelerator accelerator) {
        List<String> argv = machine(binary, spec, accelerator);
        addDevices(argv, spec);
        argv.addAll(List.of("-incoming", "defer"));
        return List.copyOf(argv);
    }

    /** Like {@link #incoming}, for a guest that returns to its own tap and need not announce itself. */
    static List<String> waking(String binary, VmSpec spec, Accelerator accelerator) {
        List<String> argv = new ArrayList<>(incoming(binary, spec, accelerator));
        argv.addAll(NO_ANNOUNCEMENTS);
        return List.copyOf(argv);
    }

    /** Returns the command line with a CPU that lacks exactly these features of the host's. */
    static List<String> hiding(List<String> argv, Accelerator accelerator, List<String> features) {
        List<String> changed = new ArrayList<>(argv);
        changed.set(argv.indexOf("-cpu") + 1, accelerator.cpu(features));
        return List.copyOf(changed);
    }

    /** Returns the name of a disk's block node. */
    static String diskNode(int index) {
        return "disk" + index;
    }

    /** Like {@link #restore}, with placeholder disks, to verify that a template resumes. */
    static List<String> restoreTrial(String binary, VmSpec spec, TemplateShape shape, Accelerator accelerator) {
        List<String> argv = machine(binary, spec, accelerator);
        addEmptyDisks(argv, shape.disks());
        addNics(argv, spec);
        addState(argv, new QemuVersion(shape.qemuVersion()));
        return List.copyOf(argv);
    }

    /** QEMU 7.2 has no {@code file:} URI. {@code fd:} on a plain file is deprecated since 9.1 and fails in 11. */
    private static void addState(List<String> argv, QemuVersion version) {
        // Disables the five network announcements after a restore, since no peer knows the guest yet.
        argv.addAll(NO_ANNOUNCEMENTS);
        argv.addAll(
                version.isAtLeast(9, 1)
                        ? List.of("-add-fd", "fd=3,set=" + STATE_SET, "-incoming", STATE_URI)
                        : List.of("-incoming", "fd:3"));
    }

    private static List<String> machine(String binary, VmSpec spec, Accelerator accelerator) {
        List<String> argv = new ArrayList<>(List.of(
                binary,
                "-name",
                "vt-" + spec.id(),
                "-M",
                isPc(spec) ? "q35,smm=off,vmport=off" : "microvm,pic=off,pit=off,rtc=on,acpi=on",
                "-accel",
                accelerator.option(),
                "-cpu",
                accelerator.cpu(spec.nested() ? List.of() : CpuQuery.NESTING),
                "-smp",
                Integer.toString(spec.vcpus()),
                "-m",
                (accelerator.memoryBytes(spec.memoryBytes()) >> 10) + "k",
                "-nodefaults",
                "-no-user-config",
                "-action",
                "shutdown=pause",
                "-display",
                "none",
                "-S",
                "-sandbox",
                "on,obsolete=deny,elevateprivileges=deny,spawn=deny,resourcecontrol=deny",
                "-qmp",
                "unix:" + QMP_SOCKET + ",server=on,wait=off",
                "-chardev",
                isPc(spec)
                        ? "socket,id=console,path=" + SERIAL_SOCKET + ",server=on,wait=off"
                        : "ringbuf,id=console,size=" + CONSOLE_BYTES,
                "-serial",
                "chardev:console",
                "-chardev",
                "socket,id=ctl,path=" + CONTROL_SOCKET + ",server=on,wait=off",
                "-device",
                virtio(spec, "serial") + ",max_ports=" + (spec.peripherals() == null ? 2 : 3),
                "-device",
                "virtserialport,chardev=ctl,name=vt.ctl.0",
                "-object",
                "rng-random,id=rng,filename=/dev/urandom",
                "-device",
                virtio(spec, "rng") + ",rng=rng"));
        if (isPc(spec)) {
            // vmgenid makes the guest reseed its entropy after a restore, since it does not run vt's init.
            argv.addAll(List.of("-bios", "/proc/self/fd/4", "-device", "vmgenid,guid=auto"));
            argv.addAll(List.of("-qmp", FILES_MONITOR));
            for (int slot = 0; slot < HOT_DISKS; slot++) {
                argv.add("-device");
                argv.add("pcie-root-port,id=" + hotSlot(slot) + ",chassis=" + (slot + 1) + ",slot=" + (slot + 1));
            }
        } else {
            argv.add("-no-reboot");
        }
        return argv;
    }

    /** Returns the id of a hot-plug slot. */
    static String hotSlot(int slot) {
        return "hot" + slot;
    }

    private static void addDevices(List<String> argv, VmSpec spec) {
        for (int i = 0; i < spec.disks().size(); i++) {
            addDisk(argv, spec, i, spec.disks().get(i), FIRST_DISK_FD + i);
        }
        addNics(argv, spec);
        VmSpec.Peripherals peripherals = spec.peripherals();
        if (peripherals != null) {
            argv.addAll(PeripheralDevices.arguments(peripherals));
        }
    }

    private static void addDisk(List<String> argv, VmSpec spec, int index, VmSpec.Disk disk, int descriptor) {
        argv.add("-add-fd");
        argv.add("fd=" + descriptor + ",set=" + (index + 1));
        argv.add("-blockdev");
        argv.add(blockNode(index, disk).toString());
        argv.add("-device");
        argv.add(virtio(spec, "blk") + disk(diskNode(index), disk) + (isPc(spec) ? ",bootindex=" + index : ""));
    }

    private static void addNics(List<String> argv, VmSpec spec) {
        for (int i = 0; i < spec.nics().size(); i++) {
            VmSpec.Nic nic = spec.nics().get(i);
            argv.add("-netdev");
            argv.add("tap,id=net" + i + ",fd=" + (Spawn.FIRST_TAP + i));
            argv.add("-device");
            argv.add(virtio(spec, "net") + ",netdev=net" + i + ",mac=" + nic.mac() + (isPc(spec) ? ",romfile=" : ""));
        }
    }

    /**
     * Returns the block node of disk {@code index}, which reads descriptor set {@code index + 1}. A backing file named
     * in the image is ignored.
     */
    static ObjectNode blockNode(int index, VmSpec.Disk disk) {
        ObjectNode node = Json.object();
        node.put("driver", disk.format() == VmSpec.Format.QCOW2 ? "qcow2" : "raw")
                .put("node-name", diskNode(index))
                .put("read-only", disk.readOnly())
                .put("discard", "unmap");
        node.putObject("file").put("driver", "file").put("filename", "/dev/fdset/" + (index + 1));
        if (disk.format() == VmSpec.Format.QCOW2) {
            node.putNull("backing");
        }
        return node;
    }

    private static String disk(String node, VmSpec.Disk disk) {
        String serial = disk.serial();
        return ",drive=" + node + (serial == null ? "" : ",serial=" + serial);
    }

    private static void addKernel(List<String> argv, String kernelLine) {
        argv.addAll(List.of("-kernel", "/proc/self/fd/3", "-initrd", "/proc/self/fd/4", "-append", kernelLine));
    }

    /** Returns the guest kernel's command line, which is at most 1 KiB and contains no secrets. */
    static String kernelLine(VmSpec spec, KernelBundle bundle, Accelerator accelerator, OptionalLong tscKhz) {
        List<String> words = new ArrayList<>();
        words.add(bundle.commandLine("common"));
        words.add(bundle.commandLine("qemu"));
        for (String word : bundle.commandLine(accelerator.word()).split(" ")) {
            if (!word.contains("{tsc_khz}")) {
                words.add(word);
            } else if (tscKhz.isPresent()) {
                words.add(word.replace("{tsc_khz}", Long.toString(tscKhz.getAsLong())));
            }
        }
        words.add("vt.id=" + spec.id());
        words.add("vt.boot=" + spec.bootId());
        words.add("vt.ctl=virtio");
        words.removeIf(String::isEmpty);
        return String.join(" ", words);
    }

    private static String onOff(boolean value) {
        return value ? "on" : "off";
    }
}
