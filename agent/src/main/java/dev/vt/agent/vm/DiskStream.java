package dev.vt.agent.vm;

import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.StagedDevice;
import dev.vt.os.DiskFile;
import dev.vt.runtime.ByteChannelPair;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.function.BooleanSupplier;

/**
 * The wire format for copying a disk to another node: the size; chunks with offset and length, skipping holes; -1; and
 * the SHA-256 of the preceding data. The receiver replies with one byte once the disk is durable. It validates all
 * offsets, because the sender is not trusted.
 */
final class DiskStream {
    private static final int PIECE = 256 << 10;
    private static final long MAX_DISK_BYTES = 64L << 40;
    private static final long END = -1;
    private static final int ACK = 1;

    private DiskStream() {}

    /** Sends a disk and waits for the receiver's acknowledgement. */
    static long send(Path device, ByteChannelPair peer, BooleanSupplier cancelled) throws IOException {
        MessageDigest digest = sha256();
        // Not closed here, because the caller owns the connection.
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(peer.output(), 2 * PIECE));
        try (DiskFile map = DiskFile.read(device);
                RandomAccessFile disk = new RandomAccessFile(device.toFile(), "r")) {
            long size = disk.length();
            out.writeLong(size);
            digest.update(header(size, 0));
            byte[] piece = new byte[PIECE];
            for (long at = map.nextData(0); at >= 0; at = map.nextData(at)) {
                long end = map.nextHole(at);
                for (int length; at < end; at += length) {
                    requireWanted(cancelled);
                    length = (int) Math.min(PIECE, end - at);
                    disk.seek(at);
                    disk.readFully(piece, 0, length);
                    out.writeLong(at);
                    out.writeInt(length);
                    out.write(piece, 0, length);
                    digest.update(header(at, length));
                    digest.update(piece, 0, length);
                }
            }
            out.writeLong(END);
            out.write(digest.digest());
            out.flush();
            if (peer.input().read() != ACK) {
                throw new IOException("the other node did not acknowledge the disk");
            }
            return size;
        }
    }

    /** Receives a disk, replacing any stale disk of the VM on this node. */
    static long receive(Pool pool, String vmId, ByteChannelPair peer, BooleanSupplier cancelled) throws IOException {
        MessageDigest digest = sha256();
        DataInputStream in = new DataInputStream(peer.input());
        long size = in.readLong();
        require(size > 0 && size <= MAX_DISK_BYTES, "size out of range");
        digest.update(header(size, 0));
        pool.delete(vmId);
        try (StagedDevice staged = pool.stage(vmId, size)) {
            try (RandomAccessFile disk = new RandomAccessFile(staged.path().toFile(), "rw")) {
                byte[] piece = new byte[PIECE];
                for (long at = in.readLong(); at != END; at = in.readLong()) {
                    requireWanted(cancelled);
                    int length = in.readInt();
                    require(at >= 0 && length > 0 && length <= PIECE && at <= size - length, "chunk out of range");
                    in.readFully(piece, 0, length);
                    digest.update(header(at, length));
                    digest.update(piece, 0, length);
                    disk.seek(at);
                    disk.write(piece, 0, length);
                }
            }
            require(
                    MessageDigest.isEqual(in.readNBytes(digest.getDigestLength()), digest.digest()),
                    "checksum mismatch");
            staged.commit();
        }
        peer.output().write(ACK);
        return size;
    }

    private static byte[] header(long at, int length) {
        return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(at)
                .putInt(length)
                .array();
    }

    private static void require(boolean holds, String what) throws IOException {
        if (!holds) {
            throw new IOException("the other node sent an invalid disk: " + what);
        }
    }

    private static void requireWanted(BooleanSupplier cancelled) throws IOException {
        if (cancelled.getAsBoolean()) {
            throw new IOException("cancelled");
        }
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
