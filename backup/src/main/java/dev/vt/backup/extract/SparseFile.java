package dev.vt.backup.extract;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Writes a new file, with holes for blocks of zeros. Used by one thread. */
final class SparseFile extends OutputStream {
    private static final byte[] ZEROS = new byte[16 << 10];

    private final RandomAccessFile file;
    private long length;

    SparseFile(Path path) throws IOException {
        this.file = new RandomAccessFile(Files.createFile(path).toFile(), "rw");
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        for (int at = from; at < from + count; at += ZEROS.length) {
            int size = Math.min(ZEROS.length, from + count - at);
            if (!Arrays.equals(bytes, at, at + size, ZEROS, 0, size)) {
                file.seek(length);
                file.write(bytes, at, size);
            }
            length += size;
        }
    }

    @Override
    public void close() throws IOException {
        try (file) {
            file.setLength(length);
        }
    }
}
