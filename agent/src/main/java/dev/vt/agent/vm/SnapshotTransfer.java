package dev.vt.agent.vm;

import dev.vt.kernel.Ids;
import dev.vt.runtime.ByteChannelPair;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Copies the snapshots of a VM at the start of a migration, while the VM may still run (ADR 230). Each is sent as a marker,
 * the ids of its disk and itself, and its difference from the disk's previous snapshot. Nothing is sent for a VM without
 * snapshots, so such a VM can move to an agent of an earlier release. The source's files are only read.
 */
final class SnapshotTransfer {
    /** Takes the place of the boot id, which follows the last snapshot. */
    private static final String MARKER = "snapshot follows";

    private SnapshotTransfer() {}

    /** A data disk has no part in the snapshots that were taken before it was attached. */
    static void send(List<VmDevice> devices, List<String> snapshotIds, ByteChannelPair peer, BooleanSupplier cancelled)
            throws IOException {
        DataOutputStream out = new DataOutputStream(peer.output());
        for (VmDevice device : devices) {
            Path previous = null;
            for (String snapshotId : snapshotIds) {
                Optional<Path> file = device.pool().snapshot(device.id(), snapshotId);
                if (file.isPresent()) {
                    out.writeUTF(MARKER);
                    out.writeUTF(device.id());
                    out.writeUTF(snapshotId);
                    DiskStream.send(file.get(), previous, peer, cancelled);
                    previous = file.get();
                }
            }
        }
    }

    /**
     * Deletes what an earlier attempt left of these disks, and receives their snapshots.
     *
     * @return the boot id that follows them
     */
    static String receive(List<VmDevice> devices, ByteChannelPair peer, BooleanSupplier cancelled) throws IOException {
        DataInputStream in = new DataInputStream(peer.input());
        Map<VmDevice, Path> previous = new HashMap<>();
        String word = in.readUTF();
        devices.forEach(device -> device.pool().delete(device.id()));
        for (; word.equals(MARKER); word = in.readUTF()) {
            String deviceId = in.readUTF();
            String snapshotId = in.readUTF();
            VmDevice device = devices.stream()
                    .filter(known -> known.id().equals(deviceId) && Ids.isValid("snap", snapshotId))
                    .findFirst()
                    .orElseThrow(() -> new IOException("the other node sent a snapshot that is not of this VM"));
            DiskStream.receive(
                    size -> device.pool().stageSnapshot(deviceId, snapshotId, size, previous.get(device), cancelled),
                    peer,
                    cancelled);
            previous.put(device, device.pool().snapshot(deviceId, snapshotId).orElseThrow());
        }
        return word;
    }
}
