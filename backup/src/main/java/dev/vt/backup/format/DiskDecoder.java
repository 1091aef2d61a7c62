package dev.vt.backup.format;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes a backup stream to disk files, and syncs each. It checks every offset and length. Used by one thread. */
public final class DiskDecoder extends OutputStream {
    private static final long MAX_DISK_BYTES = 64L << 40;

    /** Provides the file for each disk of the stream. */
    @FunctionalInterface
    public interface Targets {
        /** Returns a zeroed file of this size, or empty to skip the disk. */
        Optional<Path> create(String name, long sizeBytes);
    }

    private final Targets targets;
    /** Its limit is the end of the header until that is complete, and then the end of the payload. */
    private final ByteBuffer frame =
            ByteBuffer.allocate(Frames.HEADER_BYTES + Frames.MAX_PAYLOAD).limit(Frames.HEADER_BYTES);

    private @Nullable RandomAccessFile disk;
    private long diskBytes;
    private long length;
    private boolean started;
    private boolean complete;

    public DiskDecoder(Targets targets) {
        this.targets = targets;
    }

    public long length() {
        return length;
    }

    /** Whether the last frame has been written. */
    public boolean isComplete() {
        return complete;
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        for (int done = 0; done < count; ) {
            require(!complete, "data after its end");
            int taken = Math.min(count - done, frame.remaining());
            frame.put(bytes, from + done, taken);
            done += taken;
            if (frame.position() == Frames.HEADER_BYTES) {
                int payloadLength = frame.getInt(Byte.BYTES + Long.BYTES);
                require(payloadLength >= 0 && payloadLength <= Frames.MAX_PAYLOAD, "a frame that is too long");
                frame.limit(Frames.HEADER_BYTES + payloadLength);
            }
            if (!frame.hasRemaining()) {
                apply(frame.get(0), frame.getLong(Byte.BYTES), frame.limit() - Frames.HEADER_BYTES);
                frame.clear().limit(Frames.HEADER_BYTES);
            }
        }
        length += count;
    }

    private void apply(byte kind, long value, int payloadLength) throws IOException {
        if (!started) {
            require(kind == Frames.FORMAT && value == Frames.VERSION, "a format that this version does not know");
            started = true;
            return;
        }
        switch (kind) {
            case Frames.DISK -> {
                finishDisk();
                require(value > 0 && value <= MAX_DISK_BYTES, "a disk size out of range");
                diskBytes = value;
                String name = new String(frame.array(), Frames.HEADER_BYTES, payloadLength, StandardCharsets.US_ASCII);
                Optional<Path> target = targets.create(name, value);
                disk = target.isEmpty()
                        ? null
                        : new RandomAccessFile(target.get().toFile(), "rw");
            }
            case Frames.DATA -> {
                require(value >= 0 && value <= diskBytes - payloadLength, "data outside its disk");
                if (disk != null) {
                    disk.seek(value);
                    disk.write(frame.array(), Frames.HEADER_BYTES, payloadLength);
                }
            }
            case Frames.END -> {
                finishDisk();
                complete = true;
            }
            default -> require(false, "an unknown frame");
        }
    }

    private void finishDisk() throws IOException {
        if (disk != null) {
            disk.getFD().sync();
        }
        close();
    }

    private static void require(boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException("the backup has " + otherwise);
        }
    }

    @Override
    public void close() throws IOException {
        try (RandomAccessFile _ = disk) {
            disk = null;
        }
    }
}
