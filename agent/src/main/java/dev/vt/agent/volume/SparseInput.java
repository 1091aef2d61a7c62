package dev.vt.agent.volume;

import dev.vt.os.DiskFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Reads a file that does not change, and supplies its holes without reading them: that would fill the page cache with zeros. Used by one platform thread. */
final class SparseInput extends InputStream {
    private final Path path;
    private final FileChannel file;
    private final long size;
    private long position;
    private long dataStart;
    private long dataEnd;

    SparseInput(Path path) throws IOException {
        this.path = path;
        this.size = Files.size(path);
        this.file = FileChannel.open(path);
    }

    @Override
    public int read() throws IOException {
        byte[] single = new byte[1];
        return read(single, 0, 1) < 0 ? -1 : single[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (position >= size) {
            return -1;
        }
        if (position >= dataEnd) {
            findData();
        }
        boolean hole = position < dataStart;
        int count = (int) Math.min(length, (hole ? dataStart : dataEnd) - position);
        if (hole) {
            Arrays.fill(buffer, offset, offset + count, (byte) 0);
        } else {
            count = file.read(ByteBuffer.wrap(buffer, offset, count), position);
        }
        position += Math.max(0, count);
        return count;
    }

    private void findData() throws IOException {
        try (DiskFile disk = DiskFile.read(path)) {
            long next = disk.nextData(position);
            dataStart = next < 0 ? size : next;
            dataEnd = next < 0 ? size : disk.nextHole(next);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
