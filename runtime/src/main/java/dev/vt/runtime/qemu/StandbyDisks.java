package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Replaces the placeholder disks of a standby VM, which its guest has never read, with real ones. A {@code microvm}
 * cannot hot-plug devices, but the backend of a device can be replaced.
 */
final class StandbyDisks {
    private final QemuVm vm;
    private final DiskDescriptors files;

    StandbyDisks(QemuVm vm, Path directory) {
        this.vm = vm;
        this.files = new DiskDescriptors(vm.spec().id(), directory);
    }

    void fill(List<VmSpec.Disk> disks) throws IOException {
        Map<Integer, VmSpec.Disk> sets = new TreeMap<>();
        for (int i = 0; i < disks.size(); i++) {
            sets.put(i + 1, disks.get(i));
        }
        files.hand(sets);
        for (int i = 0; i < disks.size(); i++) {
            vm.execute("blockdev-add", QemuCommand.blockNode(i, disks.get(i)));
            ObjectNode drive = Json.object()
                    .put("path", "/machine/peripheral/" + QemuCommand.diskDevice(i))
                    .put("property", "drive")
                    .put("value", QemuCommand.diskNode(i));
            vm.execute("qom-set", drive);
            vm.execute("blockdev-del", Json.object().put("node-name", QemuCommand.emptyNode(i)));
        }
    }
}
