package dev.vt.runtime.qemu;

import dev.vt.kernel.Json;
import dev.vt.runtime.VmSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The QEMU devices behind {@link VmSpec.Peripherals} (ADR 228). */
final class PeripheralDevices {
    static final String DISPLAY_SOCKET = "vnc";
    static final String AGENT_SOCKET = "qga";
    static final String AGENT_CHARDEV = "qga";

    private static final String DRIVE = "cdrom";
    private static final String ISO_NODE = "iso";

    /** After the descriptor sets of all disks. */
    private static final int ISO_SET = 1 + QemuCommand.MAX_DISKS + QemuCommand.HOT_DISKS;

    private PeripheralDevices() {}

    /** Returns the arguments. {@code launch.sh} opens the ISO as descriptor 3. */
    static List<String> arguments(VmSpec.Peripherals peripherals) {
        List<String> argv = new ArrayList<>();
        // Fixed slots leave the addresses of disks and interfaces as they were, from which guests derive device names.
        argv.addAll(List.of("-device", "VGA,vgamem_mb=8,addr=0x1c"));
        argv.addAll(List.of("-device", "qemu-xhci,id=usb,addr=0x1d"));
        argv.addAll(List.of("-device", "usb-tablet,bus=usb.0"));
        argv.addAll(List.of("-vnc", "unix:" + DISPLAY_SOCKET + ",share=ignore"));
        argv.addAll(
                List.of("-chardev", "socket,id=" + AGENT_CHARDEV + ",path=" + AGENT_SOCKET + ",server=on,wait=off"));
        argv.addAll(List.of("-device", "virtserialport,chardev=" + AGENT_CHARDEV + ",name=org.qemu.guest_agent.0"));
        // The drive is last in the boot order, so an installer starts only until a disk is bootable.
        String drive = "ide-cd,id=" + DRIVE + ",bus=ide.0,bootindex=" + QemuCommand.MAX_DISKS;
        if (peripherals.iso() == null) {
            argv.addAll(List.of("-device", drive));
        } else {
            argv.addAll(List.of("-add-fd", "fd=3,set=" + ISO_SET));
            argv.addAll(List.of(
                    "-blockdev",
                    "driver=raw,node-name=" + ISO_NODE + ",read-only=on,file.driver=file,file.filename=/dev/fdset/"
                            + ISO_SET));
            argv.addAll(List.of("-device", drive + ",drive=" + ISO_NODE));
            argv.addAll(List.of("-boot", "menu=on,splash-time=3000"));
        }
        return argv;
    }

    /** Empties the drive and closes the ISO. Idempotent. */
    static void eject(QemuVm vm) throws IOException {
        boolean inserted = vm.execute("query-named-block-nodes", Json.object().put("flat", true))
                .valueStream()
                .anyMatch(node -> node.path("node-name").asText().equals(ISO_NODE));
        if (inserted) {
            vm.execute("eject", Json.object().put("id", DRIVE).put("force", true));
            vm.execute("blockdev-del", Json.object().put("node-name", ISO_NODE));
            vm.execute("remove-fd", Json.object().put("fdset-id", ISO_SET));
        }
    }

    /** Returns whether a program in the guest has opened the guest agent's port. */
    static boolean isAgentPortOpen(QemuVm vm) throws IOException {
        return vm.execute("query-chardev", Json.object())
                .valueStream()
                .anyMatch(port -> port.path("label").asText().equals(AGENT_CHARDEV)
                        && port.path("frontend-open").asBoolean());
    }
}
