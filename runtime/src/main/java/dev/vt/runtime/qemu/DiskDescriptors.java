package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.os.DescriptorSocket;
import dev.vt.os.DiskFile;
import dev.vt.os.ErrnoException;
import dev.vt.runtime.Timeouts;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmDriverException.Kind;
import dev.vt.runtime.VmSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Passes open and locked disk files to a running QEMU, never their paths. It uses a separate monitor, because a
 * descriptor must be sent together with the command that accepts it.
 */
final class DiskDescriptors {
    private final String vmId;
    private final Path directory;

    /** @param directory of the VM's sockets */
    DiskDescriptors(String vmId, Path directory) {
        this.vmId = vmId;
        this.directory = directory;
    }

    /**
     * @param disks keyed by the id of the descriptor set to add each file to
     * @throws VmDriverException {@code disk_busy} if another VM has locked one of them
     */
    void hand(Map<Integer, VmSpec.Disk> disks) throws IOException {
        // Blocks in system calls, so not on a virtual thread.
        FutureTask<Void> handed = new FutureTask<>(() -> {
            handNow(disks);
            return null;
        });
        Thread.ofPlatform().name("vm-disk " + vmId).start(handed);
        try {
            handed.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof VmDriverException refused) {
                throw refused;
            }
            throw new IOException("the disk files could not be passed to QEMU", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while passing disk files to QEMU", e);
        }
    }

    private void handNow(Map<Integer, VmSpec.Disk> disks) throws ErrnoException, IOException {
        try (DescriptorSocket monitor =
                new DescriptorSocket(directory.resolve(QemuCommand.FILES_SOCKET), Timeouts.VMM)) {
            monitor.readLine(); // the greeting
            monitor.send(Json.object().put("execute", "qmp_capabilities").toString());
            answer(monitor);
            for (Map.Entry<Integer, VmSpec.Disk> entry : disks.entrySet()) {
                handOne(monitor, entry.getKey(), entry.getValue());
            }
        }
    }

    private static void handOne(DescriptorSocket monitor, int set, VmSpec.Disk disk)
            throws ErrnoException, IOException {
        try (DiskFile file = disk.readOnly() ? DiskFile.read(disk.path()) : DiskFile.write(disk.path())) {
            if (disk.exclusive() && !file.tryLock()) {
                throw new VmDriverException(Kind.TRANSIENT, "disk_busy", "the disk is in use by another VM", null);
            }
            ObjectNode add = Json.object().put("execute", "add-fd");
            add.putObject("arguments")
                    .put("fdset-id", set)
                    .put("opaque", disk.path().toString());
            monitor.send(add.toString(), file);
            answer(monitor);
        }
    }

    /** Skips events, which a monitor sends at any time. */
    private static void answer(DescriptorSocket monitor) throws ErrnoException, IOException {
        for (int line = 0; line < 64; line++) {
            JsonNode message = Json.parse(monitor.readLine());
            if (message.has("error")) {
                throw new IOException(
                        "QMP: " + message.path("error").path("desc").asText());
            }
            if (message.has("return")) {
                return;
            }
        }
        throw new IOException("QMP does not answer");
    }
}
