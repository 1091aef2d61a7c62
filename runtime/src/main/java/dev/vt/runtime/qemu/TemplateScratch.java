package dev.vt.runtime.qemu;

import dev.vt.runtime.VmSpec;
import dev.vt.runtime.host.EmptyDisk;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * The scratch disk that a template's guest has mounted (ADR 166). Its memory fits no other, so both are one file with one hash: QEMU's stream,
 * which QEMU reads to its own end, then the disk, then that part's length in four bytes.
 */
final class TemplateScratch {
    /** Its place among a machine's disks. */
    static final int INDEX = 1;

    /** What is no hole in an empty disk grows with its length, and is read at each start. */
    private static final long MAX_BYTES = 64L << 30;

    private TemplateScratch() {}

    /** Of the disk that this VM's template has mounted; 0: none. */
    static long bytes(VmSpec spec) {
        long bytes = spec.disks().size() > INDEX ? spec.disks().get(INDEX).emptyBytes() : 0;
        return bytes <= MAX_BYTES ? bytes : 0;
    }

    /** The stream of a paused machine, and its disk behind it. */
    static InputStream append(InputStream stream, Path disk) throws IOException {
        byte[] encoded = EmptyDisk.read(disk).encode();
        byte[] tail = ByteBuffer.allocate(encoded.length + Integer.BYTES)
                .put(encoded)
                .putInt(encoded.length)
                .array();
        return new SequenceInputStream(stream, new ByteArrayInputStream(tail));
    }

    /** Gives a VM that will go on from this state the disk that belongs to it, if there is one. */
    static void restore(Path state, VmSpec spec) throws IOException {
        if (bytes(spec) == 0) {
            return;
        }
        try (RandomAccessFile file = new RandomAccessFile(state.toFile(), "r")) {
            long end = file.length() - Integer.BYTES;
            file.seek(end);
            byte[] encoded = new byte[file.readInt()];
            file.seek(end - encoded.length);
            file.readFully(encoded);
            EmptyDisk.decode(encoded).write(spec.disks().get(INDEX).path());
        }
    }
}
