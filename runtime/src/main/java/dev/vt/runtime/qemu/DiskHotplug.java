package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.SavedVm;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resizes, attaches and detaches the disks of a running VM. Only a {@code q35} supports hot-plugging; its files are
 * passed by {@link DiskDescriptors}. QEMU tracks which slots are in use, and the VM's saved spec lists its disks.
 */
final class DiskHotplug {
    private static final Logger log = LoggerFactory.getLogger(DiskHotplug.class);
    /** A guest may never respond to an eject, so this wait is shorter than those for the VMM. */
    private static final Duration RELEASE = Duration.ofSeconds(30);

    private static final int POLL_MS = 20;

    private final QemuVm vm;
    private final Machines machines;

    DiskHotplug(Machines machines, QemuVm vm) {
        this.machines = machines;
        this.vm = vm;
    }

    /** Resizes a disk, given by its index in the spec. Works for every machine type. */
    void grow(int disk, long bytes) {
        ObjectNode arguments = Json.object();
        try {
            boolean hot = disk >= vm.spec().disks().size() - vm.saved().hotDisks();
            String node = hot ? node(vm.spec().disks().get(disk).path()) : QemuCommand.diskNode(disk);
            arguments.put("node-name", node).put("size", bytes);
            vm.execute("block_resize", arguments);
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "device", "the disk could not be resized", e);
        }
    }

    void attach(VmSpec.Disk disk) {
        List<VmSpec.Disk> disks = new ArrayList<>(vm.spec().disks());
        if (disks.stream().anyMatch(known -> known.path().equals(disk.path()))) {
            return;
        }
        plug(disk);
        disks.add(disk);
        save(disks, vm.saved().hotDisks() + 1);
    }

    void detach(Path disk) {
        List<VmSpec.Disk> disks = new ArrayList<>(vm.spec().disks());
        if (disks.removeIf(known -> known.path().equals(disk))) {
            unplug(disk);
            save(disks, vm.saved().hotDisks() - 1);
        }
    }

    private void save(List<VmSpec.Disk> disks, int hot) {
        SavedVm changed = new SavedVm(
                vm.spec().withDisks(disks), vm.saved().uid(), hot, vm.saved().group());
        try {
            machines.save(vm, changed);
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "api", "the VM's disks could not be saved", e);
        }
    }

    private void plug(VmSpec.Disk disk) {
        try {
            int slot = freeSlot();
            int index = index(slot);
            String node = QemuCommand.diskNode(index);
            new DiskDescriptors(vm.spec().id(), machines.run(vm.spec().id())).hand(Map.of(index + 1, disk));
            vm.execute("blockdev-add", QemuCommand.blockNode(index, disk));
            ObjectNode device = Json.object();
            device.put("driver", "virtio-blk-pci")
                    .put("id", node)
                    .put("drive", node)
                    .put("bus", QemuCommand.hotSlot(slot));
            if (disk.serial() != null) {
                device.put("serial", disk.serial());
            }
            try {
                vm.execute("device_add", device);
            } catch (IOException e) {
                forget(index);
                throw e;
            }
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "device", "the disk could not be attached", e);
        }
    }

    private void unplug(Path path) {
        try {
            int index = indexOf(path);
            String node = QemuCommand.diskNode(index);
            vm.execute("device_del", Json.object().put("id", node));
            long deadline = System.nanoTime() + RELEASE.toNanos();
            while (devices().contains(node)) {
                if (System.nanoTime() > deadline) {
                    throw new VmDriverException(
                            Kind.TRANSIENT, "disk_busy", "the guest did not release the disk", null);
                }
                Thread.sleep(POLL_MS);
            }
            while (!isForgotten(index)) {
                if (System.nanoTime() > deadline) {
                    throw new VmDriverException(Kind.TRANSIENT, "device", "QEMU did not release the disk", null);
                }
                Thread.sleep(POLL_MS);
            }
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "device", "the disk could not be detached", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new VmDriverException(Kind.TRANSIENT, "device", "interrupted while detaching a disk", e);
        }
    }

    /** Hot-plugged disks are numbered after all possible boot-time disks. */
    private static int index(int slot) {
        return QemuCommand.MAX_DISKS + slot;
    }

    private int freeSlot() throws IOException {
        Set<String> taken = devices();
        for (int slot = 0; slot < QemuCommand.HOT_DISKS; slot++) {
            if (!taken.contains(QemuCommand.diskNode(index(slot)))) {
                return slot;
            }
        }
        throw new VmDriverException(Kind.PERMANENT, "device", "the VM has no free disk slot", null);
    }

    private String node(Path path) throws IOException {
        return QemuCommand.diskNode(indexOf(path));
    }

    /** Finds a disk by the path that its descriptor was registered with. */
    private int indexOf(Path path) throws IOException {
        for (JsonNode set : vm.execute("query-fdsets", Json.object())) {
            for (JsonNode fd : set.path("fds")) {
                if (fd.path("opaque").asText().equals(path.toString())) {
                    return set.path("fdset-id").asInt() - 1;
                }
            }
        }
        throw new VmDriverException(Kind.PERMANENT, "device", "the disk was attached at boot, not hot-plugged", null);
    }

    private Set<String> devices() throws IOException {
        Set<String> names = new HashSet<>();
        for (JsonNode device : vm.execute("qom-list", Json.object().put("path", "/machine/peripheral"))) {
            names.add(device.path("name").asText());
        }
        return names;
    }

    /** Tries to close a disk's file. QEMU holds it briefly after the guest has released the device. */
    private boolean isForgotten(int index) {
        try {
            forget(index);
            return true;
        } catch (IOException e) {
            log.debug("a disk's file is still in use vm={} disk={}", vm.spec().id(), index, e);
            return false;
        }
    }

    private void forget(int index) throws IOException {
        vm.execute("blockdev-del", Json.object().put("node-name", QemuCommand.diskNode(index)));
        vm.execute("remove-fd", Json.object().put("fdset-id", index + 1));
    }
}
