package dev.vt.eventlog.raft;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogFormat;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes a write that a power loss interrupted from the end of the Raft log. Ratis 3.3.0 writes into a file that it has
 * filled with zeros, and refuses to start if only some sectors of its last write reached the disk. That write was not
 * synced, so this server has not acknowledged it.
 *
 * <p>An entry counts as torn only if it is in the open segment, was never applied, and has a sector of zeros. Other
 * damage may affect acknowledged entries, and is left for Ratis to refuse.
 */
final class TornWrites {
    private static final Logger log = LoggerFactory.getLogger(TornWrites.class);
    private static final String OPEN_SEGMENT = "log_inprogress_";
    private static final int SECTOR = 512;

    private TornWrites() {}

    /** Call it after Ratis has locked the directory, and before it reads the log. */
    static void discard(Path directory, long appliedIndex) throws IOException {
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(directory, OPEN_SEGMENT + "*")) {
            for (Path segment : segments) {
                String firstIndex = segment.getFileName().toString().substring(OPEN_SEGMENT.length());
                if (firstIndex.matches("\\d{1,18}")) {
                    discardFrom(segment, Long.parseLong(firstIndex), appliedIndex);
                }
            }
        }
    }

    private static void discardFrom(Path segment, long firstIndex, long appliedIndex) throws IOException {
        byte[] bytes = Files.readAllBytes(segment);
        int start = SegmentedRaftLogFormat.getHeaderLength();
        for (long index = firstIndex; !isZero(bytes, start, bytes.length); index++) {
            int end = entryEnd(bytes, start);
            if (end < 0) {
                return;
            }
            if (!isIntact(bytes, start, end)) {
                if (index > appliedIndex && hasZeroSector(bytes, start, end)) {
                    log.warn(
                            "discarding an incomplete write at the end of the Raft log file={} index={}",
                            segment,
                            index);
                    truncate(segment, start);
                }
                return;
            }
            start = end;
        }
    }

    /** An entry is a varint length, the content, and a CRC-32C of both. Returns -1 if it does not end in the file. */
    private static int entryEnd(byte[] bytes, int start) {
        CodedInputStream in = CodedInputStream.newInstance(bytes, start, bytes.length - start);
        try {
            in.skipRawBytes(in.readRawVarint32());
            in.skipRawBytes(Integer.BYTES);
            return start + in.getTotalBytesRead();
        } catch (IOException truncated) {
            return -1;
        }
    }

    private static boolean isIntact(byte[] bytes, int start, int end) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, start, end - start - Integer.BYTES);
        return (int) checksum.getValue() == ByteBuffer.wrap(bytes).getInt(end - Integer.BYTES);
    }

    /** The first sector may also hold earlier entries. */
    private static boolean hasZeroSector(byte[] bytes, int start, int end) {
        for (int sector = start - start % SECTOR; sector < end; sector += SECTOR) {
            if (isZero(bytes, Math.max(start, sector), Math.min(bytes.length, sector + SECTOR))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isZero(byte[] bytes, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }

    private static void truncate(Path segment, int size) throws IOException {
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.truncate(size);
            file.force(true);
        }
    }
}
