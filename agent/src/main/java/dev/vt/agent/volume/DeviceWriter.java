package dev.vt.agent.volume;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.security.MessageDigest;
import java.util.Arrays;

/** Writes a stream to a zeroed device, leaving holes for blocks of zeros, and computes its SHA-256. Not thread-safe. */
final class DeviceWriter extends OutputStream {
    /** A multiple of the block size of the pool's file system and of every ext4 block size. */
    private static final int BLOCK = 64 << 10;

    private static final byte[] ZEROS = new byte[BLOCK];

    private final RandomAccessFile device;
    private final long maxBytes;
    private final MessageDigest digest = BackupJob.sha256();
    private final byte[] block = new byte[BLOCK];
    private int filled;
    private long length;

    DeviceWriter(RandomAccessFile device, long maxBytes) {
        this.device = device;
        this.maxBytes = maxBytes;
    }

    MessageDigest digest() {
        return digest;
    }

    /** Returns the length of the stream. */
    long length() {
        return length;
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        if (count > maxBytes - length - filled) {
            throw new IOException("the backup is longer than the device");
        }
        digest.update(bytes, offset, count);
        int from = offset;
        int left = count;
        while (left > 0) {
            int taken = Math.min(left, BLOCK - filled);
            System.arraycopy(bytes, from, block, filled, taken);
            filled += taken;
            from += taken;
            left -= taken;
            if (filled == BLOCK) {
                writeBlock();
            }
        }
    }

    private void writeBlock() throws IOException {
        if (!Arrays.equals(block, 0, filled, ZEROS, 0, filled)) {
            device.seek(length);
            device.write(block, 0, filled);
        }
        length += filled;
        filled = 0;
    }

    /** Writes the last block. Does not close the device. */
    @Override
    public void close() throws IOException {
        writeBlock();
    }
}
