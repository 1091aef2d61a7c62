package dev.vt.images.disk;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;

/** Carries a file without its runs of zeros: chunks with offset and length, and then the file's length with length 0. */
public final class SparseStream {
    private static final int CHUNK = 64 << 10;
    private static final byte[] ZEROS = new byte[CHUNK];
    private static final long CHECK_EVERY_BYTES = 64L << 20;

    private final DataOutputStream out;
    private long written;

    /** Creates an encoder, which one thread uses. */
    public SparseStream(OutputStream target) {
        this.out = new DataOutputStream(new BufferedOutputStream(target, 4 * CHUNK));
    }

    public void write(InputStream file) throws IOException {
        byte[] chunk = new byte[CHUNK];
        for (int length = file.readNBytes(chunk, 0, CHUNK); length > 0; length = file.readNBytes(chunk, 0, CHUNK)) {
            if (!Arrays.equals(chunk, 0, length, ZEROS, 0, length)) {
                out.writeLong(written);
                out.writeInt(length);
                out.write(chunk, 0, length);
            }
            written += length;
        }
    }

    /** Declares the file complete, and flushes the target without closing it. */
    public void finish() throws IOException {
        out.writeLong(written);
        out.writeInt(0);
        out.flush();
    }

    /**
     * Decodes into an empty file, which becomes sparse.
     *
     * @param checkSpace runs periodically, and throws to stop
     */
    public static void read(InputStream source, Path target, Runnable checkSpace) throws IOException {
        DataInputStream in = new DataInputStream(source);
        byte[] chunk = new byte[CHUNK];
        try (RandomAccessFile file = new RandomAccessFile(target.toFile(), "rw")) {
            for (long unchecked = 0; ; ) {
                long at = in.readLong();
                int length = in.readInt();
                if (at < file.getFilePointer() || length < 0 || length > CHUNK) {
                    throw new IOException("a chunk of the disk is out of range");
                }
                if (length == 0) {
                    file.setLength(at);
                    return;
                }
                in.readFully(chunk, 0, length);
                file.seek(at);
                file.write(chunk, 0, length);
                unchecked += length;
                if (unchecked >= CHECK_EVERY_BYTES) {
                    checkSpace.run();
                    unchecked = 0;
                }
            }
        }
    }
}
