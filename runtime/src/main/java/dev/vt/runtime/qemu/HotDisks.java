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
 * Changes to the disks of a machine that runs; only a {@code q35} takes new ones, which come as {@link OpenFiles}. What is plugged in where is QEMU's to
 * know; the VM's saved spec says what it has.
 */
final class HotDisks {
    private static final Logger log = LoggerFactory.getLogger(HotDisks.class);
    /** A guest's kernel answers an eject at once, or not at all. */
    private static final Duration RELEASE = Duration.ofSeconds(10);

    private static final int POLL_MS = 20;

    private final QemuVm vm;
    private final Machines machines;

    HotDisks(Machines machines, QemuVm vm) {
        this.machines = machines;
        this.vm = vm;
    }

    /** Any disk of any machine, by its place in the spec. */
    void grow(int disk, long bytes) {
        ObjectNode arguments = Json.object();
        try {
            boolean hot = disk >= vm.spec().disks().size() - vm.saved().hotDisks();
            String node = hot ? node(vm.spec().disks().get(disk).path()) : QemuCommand.diskNode(disk);
            arguments.put("node-name", node).put("size", bytes);
            vm.execute("block_resize", arguments);
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "device", "the disk did not grow", e);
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
            new OpenFiles(vm.spec().id(), machines.run(vm.spec().id())).hand(Map.of(index + 1, disk));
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
            throw new VmDriverException(Kind.TRANSIENT, "device", "the disk was not attached", e);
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
                            Kind.TRANSIENT, "disk_busy", "the guest does not let go of the disk", null);
                }
                Thread.sleep(POLL_MS);
            }
            while (!isForgotten(index)) {
                if (System.nanoTime() > deadline) {
                    throw new VmDriverException(Kind.TRANSIENT, "device", "QEMU does not let go of the disk", null);
                }
                Thread.sleep(POLL_MS);
            }
        } catch (IOException e) {
            throw new VmDriverException(Kind.TRANSIENT, "device", "the disk was not detached", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new VmDriverException(Kind.TRANSIENT, "device", "interrupted while detaching a disk", e);
        }
    }

    /** Numbers that no disk of the start has. */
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
        throw new VmDriverException(Kind.PERMANENT, "device", "the VM has no free place for a disk", null);
    }

    private String node(Path path) throws IOException {
        return QemuCommand.diskNode(indexOf(path));
    }

    /** By the name that its descriptor was given to QEMU with. */
    private int indexOf(Path path) throws IOException {
        for (JsonNode set : vm.execute("query-fdsets", Json.object())) {
            for (JsonNode fd : set.path("fds")) {
                if (fd.path("opaque").asText().equals(path.toString())) {
                    return set.path("fdset-id").asInt() - 1;
                }
            }
        }
        throw new VmDriverException(Kind.PERMANENT, "device", "the disk was there from the start", null);
    }

    private Set<String> devices() throws IOException {
        Set<String> names = new HashSet<>();
        for (JsonNode device : vm.execute("qom-list", Json.object().put("path", "/machine/peripheral"))) {
            names.add(device.path("name").asText());
        }
        return names;
    }

    /** A device that is gone for the guest holds its file for a moment longer. */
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
