package dev.vt.agent.vm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.agent.pool.DirPool;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.StagedDevice;
import dev.vt.runtime.ByteChannelPair;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotTransferTest {
    private static final String VM = "vm_1";
    private static final int MIB = 1 << 20;
    private static final List<String> SNAPSHOTS = List.of(
            "snap_01k9ejze95es8r65rzyjka7921", "snap_01k9ejze95es8r65rzyjka7922", "snap_01k9ejze95es8r65rzyjka7923");

    private record Peer(InputStream input, OutputStream output) implements ByteChannelPair {
        @Override
        public void close() {}
    }

    private Pool source;
    private Pool target;

    /** The second snapshot is larger and changes a block. The third has a hole where the others have data. */
    @BeforeEach
    void takeSnapshots(@TempDir Path directory) throws IOException {
        source = DirPool.open("default", directory.resolve("source"));
        target = DirPool.open("default", directory.resolve("target"));
        replaceDisk(8 * MIB);
        write(0, 4 * MIB, 1);
        source.takeSnapshot(VM, SNAPSHOTS.get(0), () -> false);
        source.grow(VM, 16 * MIB);
        write(MIB, 100, 2);
        write(12 * MIB, 100, 3);
        source.takeSnapshot(VM, SNAPSHOTS.get(1), () -> false);
        replaceDisk(10 * MIB);
        write(MIB / 2, 4 * MIB - MIB / 2, 1);
        source.takeSnapshot(VM, SNAPSHOTS.get(2), () -> false);
    }

    @Test
    void snapshotsArriveIdenticalAndSharedDataIsSentOnce() throws IOException {
        byte[] sent = sent();

        assertThat(receive(sent)).isEqualTo("boot id");
        for (String id : SNAPSHOTS) {
            assertThat(target.snapshot(VM, id).orElseThrow())
                    .hasSameBinaryContentAs(source.snapshot(VM, id).orElseThrow());
        }
        assertThat(sent.length).isLessThan(6 * MIB);
    }

    @Test
    void aDamagedSnapshotIsNotStoredAndTheTransferCanBeRepeated() throws IOException {
        byte[] damaged = sent();
        damaged[damaged.length - 1000] ^= 1;

        assertThatThrownBy(() -> receive(damaged)).hasMessageContaining("checksum mismatch");
        assertThat(target.snapshots(VM)).isEqualTo(SNAPSHOTS.subList(0, 2));
        receive(sent());
        assertThat(target.snapshots(VM)).isEqualTo(SNAPSHOTS);
    }

    private byte[] sent() throws IOException {
        ByteArrayOutputStream wire = new ByteArrayOutputStream();
        Peer peer = new Peer(new ByteArrayInputStream(new byte[] {1, 1, 1}), wire);
        SnapshotTransfer.send(List.of(new VmDevice(VM, source)), SNAPSHOTS, peer, () -> false);
        new DataOutputStream(wire).writeUTF("boot id");
        return wire.toByteArray();
    }

    private String receive(byte[] wire) throws IOException {
        Peer peer = new Peer(new ByteArrayInputStream(wire), OutputStream.nullOutputStream());
        return SnapshotTransfer.receive(List.of(new VmDevice(VM, target)), peer, () -> false);
    }

    private void replaceDisk(long bytes) {
        try (StagedDevice staged = source.stageReplacement(VM, bytes)) {
            staged.commit();
        }
    }

    private void write(long at, int length, int value) throws IOException {
        byte[] bytes = new byte[length];
        Arrays.fill(bytes, (byte) value);
        try (RandomAccessFile disk =
                new RandomAccessFile(source.device(VM).orElseThrow().toFile(), "rw")) {
            disk.seek(at);
            disk.write(bytes);
        }
    }
}
