package dev.vt.runtime;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSnapshot.Contents;
import dev.vt.runtime.host.DiskCopy;
import dev.vt.runtime.host.FileTrees;
import dev.vt.runtime.host.HostCommand.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * Writes the directory of a {@link VmSnapshot} atomically and copies disks. The calling driver keeps the VM paused
 * meanwhile.
 */
public final class SnapshotWriter {
    /** Saves a VM's memory and device state into a directory, under driver-specific file names. */
    @FunctionalInterface
    public interface Memory {
        void save(Path directory) throws IOException, InterruptedException;
    }

    private SnapshotWriter() {}

    /**
     * @param machine see {@link VmSnapshot#machine}
     * @param target must not exist
     * @param memory called only for {@link Contents#FULL}
     * @throws VmDriverException {@code snapshot}; no files are left behind
     */
    public static VmSnapshot write(
            VmSpec spec, Contents contents, String driver, String machine, Path target, Memory memory) {
        if (Files.exists(target)) {
            throw new VmDriverException(Kind.PERMANENT, "snapshot", "the snapshot directory already exists", null);
        }
        Path fresh = target.resolveSibling(target.getFileName() + ".new");
        try {
            FileTrees.delete(fresh);
            Files.createDirectory(
                    fresh, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            if (contents == Contents.FULL) {
                memory.save(fresh);
            }
            ObjectNode json = Json.object();
            json.put("contents", contents.name())
                    .put("driver", driver)
                    .put("machine", machine)
                    .put("guest_id", spec.id())
                    .put("guest_boot_id", spec.bootId());
            ArrayNode disks = json.putArray("disks");
            for (VmSpec.Disk disk : spec.disks()) {
                if (!disk.readOnly()) {
                    DiskCopy.copy(disk.path(), fresh.resolve(VmSnapshot.diskName(disks.size())));
                }
                disks.add(!disk.readOnly());
            }
            FileTrees.writeDurably(fresh.resolve(VmSnapshot.DESCRIPTION), Json.bytes(json));
            Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE);
            return VmSnapshot.read(target);
        } catch (IOException | CommandException e) {
            throw failed(fresh, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failed(fresh, e);
        }
    }

    /**
     * Copies each writable disk of {@code from} to the disk at the same position in {@code to}.
     *
     * @throws VmDriverException {@code device}
     */
    public static void copyDisks(List<VmSpec.Disk> from, List<VmSpec.Disk> to) {
        if (from.size() != to.size()) {
            throw new VmDriverException(Kind.PERMANENT, "device", "the VMs have different numbers of disks", null);
        }
        try {
            for (int i = 0; i < from.size(); i++) {
                if (!from.get(i).readOnly() && !to.get(i).readOnly()) {
                    DiskCopy.copy(from.get(i).path(), to.get(i).path());
                }
            }
        } catch (IOException | CommandException e) {
            throw new VmDriverException(Kind.TRANSIENT, "device", "the disks could not be copied", e);
        }
    }

    private static VmDriverException failed(Path fresh, Exception cause) {
        VmDriverException failure =
                new VmDriverException(Kind.TRANSIENT, "snapshot", "the VM could not be saved", cause);
        try {
            FileTrees.delete(fresh);
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
        return failure;
    }
}
