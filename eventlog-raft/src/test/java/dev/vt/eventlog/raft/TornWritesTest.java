package dev.vt.eventlog.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TornWritesTest {
    private static final String OPEN = "log_inprogress_7";

    @TempDir
    private Path directory;

    /** Entries 7, 8 and 9 start at the offsets 8, 700 and 1535. A sector boundary splits the length of the last one. */
    private static byte[] segment() {
        return ByteBuffer.allocate(4096)
                .put("RaftLog1".getBytes(StandardCharsets.US_ASCII))
                .put(entry(692))
                .put(entry(835))
                .put(entry(900))
                .array();
    }

    /** @param size including a length of two bytes, and the checksum */
    static byte[] entry(int size) {
        byte[] bytes = new byte[size];
        Arrays.fill(bytes, (byte) 'x');
        bytes[0] = (byte) ((size - 6) | 0x80);
        bytes[1] = (byte) ((size - 6) >> 7);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, size - 4);
        return ByteBuffer.wrap(bytes)
                .putInt(size - 4, (int) checksum.getValue())
                .array();
    }

    @Test
    void theLogEndsBeforeTheFirstEntryThatLostASector() throws IOException {
        // One write of entries 8 and 9 covers the sectors 1 to 4.
        for (int lost = 1; lost < 0b1111; lost++) {
            byte[] bytes = segment();
            for (int sector = 1; sector <= 4; sector++) {
                if ((lost & (1 << (sector - 1))) != 0) {
                    Arrays.fill(bytes, Math.max(700, sector * 512), (sector + 1) * 512, (byte) 0);
                }
            }
            assertThat(repaired(OPEN, bytes, 7))
                    .as("lost sectors %s", Integer.toBinaryString(lost))
                    .isEqualTo(Arrays.copyOf(bytes, (lost & 0b11) != 0 ? 700 : 1535));
        }
    }

    @Test
    void aSegmentThatRatisCanReadIsUnchanged() throws IOException {
        for (int size : new int[] {0, 8, 701, 1000, 2435, 4096}) {
            byte[] bytes = Arrays.copyOf(segment(), size);
            assertThat(repaired(OPEN, bytes, -1)).isEqualTo(bytes);
        }
    }

    @Test
    void aFlippedBitIsNotATornWrite() throws IOException {
        byte[] bytes = segment();
        bytes[2000] ^= 1;

        assertThat(repaired(OPEN, bytes, 7)).isEqualTo(bytes);
    }

    @Test
    void anEntryThatIsKnownToHaveBeenSyncedIsNeverDiscarded() throws IOException {
        byte[] bytes = segment();
        Arrays.fill(bytes, 1024, 1536, (byte) 0);

        assertThat(repaired(OPEN, bytes, 8)).as("applied").isEqualTo(bytes);
        assertThat(repaired("log_7-9", bytes, 7)).as("in a closed segment").isEqualTo(bytes);
    }

    private byte[] repaired(String name, byte[] bytes, long appliedIndex) throws IOException {
        Path file = Files.write(directory.resolve(name), bytes);
        TornWrites.discard(directory, appliedIndex);
        return Files.readAllBytes(file);
    }
}
