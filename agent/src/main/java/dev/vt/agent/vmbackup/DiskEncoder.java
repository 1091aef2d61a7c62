package dev.vt.agent.vmbackup;

import dev.vt.backup.format.Frames;
import dev.vt.os.DiskFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Reads disk files as a backup stream. Used by one thread. */
final class DiskEncoder extends InputStream {
    private final Iterator<Map.Entry<String, Path>> remaining;
    private final ByteBuffer frame = ByteBuffer.allocate(Frames.HEADER_BYTES + Frames.MAX_PAYLOAD);
    private @Nullable RandomAccessFile content;
    private @Nullable DiskFile holes;
    private long offset;
    private long extentEnd;
    private long length;
    private boolean ended;

    /** @param disks the files by their names in the stream; they must not change */
    DiskEncoder(SequencedMap<String, Path> disks) {
        this.remaining = disks.entrySet().iterator();
        header(Frames.FORMAT, Frames.VERSION, 0).flip();
    }

    /** Returns the number of bytes read so far. */
    long length() {
        return length;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int from, int count) throws IOException {
        if (!frame.hasRemaining()) {
            if (ended) {
                return -1;
            }
            nextFrame();
        }
        int taken = Math.min(count, frame.remaining());
        frame.get(bytes, from, taken);
        length += taken;
        return taken;
    }

    private void nextFrame() throws IOException {
        if (content == null || holes == null || !nextData(content, holes)) {
            close();
            if (remaining.hasNext()) {
                open(remaining.next());
            } else {
                header(Frames.END, 0, 0);
                ended = true;
            }
        }
        frame.flip();
    }

    private void open(Map.Entry<String, Path> disk) throws IOException {
        content = new RandomAccessFile(disk.getValue().toFile(), "r");
        holes = DiskFile.read(disk.getValue());
        offset = 0;
        extentEnd = 0;
        byte[] name = disk.getKey().getBytes(StandardCharsets.US_ASCII);
        header(Frames.DISK, content.length(), name.length).put(name);
    }

    private boolean nextData(RandomAccessFile file, DiskFile map) throws IOException {
        if (offset == extentEnd) {
            offset = map.nextData(offset);
            if (offset < 0) {
                return false;
            }
            extentEnd = map.nextHole(offset);
        }
        // Frames end at fixed offsets, so unchanged data gives the same bytes in the next backup and is stored once.
        int size = (int) Math.min(Frames.MAX_PAYLOAD - offset % Frames.MAX_PAYLOAD, extentEnd - offset);
        header(Frames.DATA, offset, size).position(Frames.HEADER_BYTES + size);
        file.seek(offset);
        file.readFully(frame.array(), Frames.HEADER_BYTES, size);
        offset += size;
        return true;
    }

    private ByteBuffer header(byte kind, long value, int payloadLength) {
        return frame.clear().put(kind).putLong(value).putInt(payloadLength);
    }

    @Override
    public void close() throws IOException {
        try (RandomAccessFile _ = content;
                DiskFile _ = holes) {
            content = null;
            holes = null;
        }
    }
}
