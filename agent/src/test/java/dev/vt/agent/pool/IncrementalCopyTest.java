package dev.vt.agent.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.os.DiskFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IncrementalCopyTest {
    private static final int MIB = 1 << 20;
    /** Ends within a block and within a page. */
    private static final int SIZE = 8 * MIB + 5000;

    private final Random random = new Random(1);

    @TempDir
    Path directory;

    private Path source;
    private Path target;
    private IncrementalCopy copy;

    @BeforeEach
    void createFiles() throws IOException {
        source = directory.resolve("source");
        target = directory.resolve("target");
        discardAll(source);
        discardAll(target);
        copy = new IncrementalCopy(source, target, SIZE, () -> {});
    }

    @Test
    void anUpdateCatchesUpWithWritesAndDiscardsIncludingThoseDuringAnEarlierUpdate() throws Exception {
        for (int round = 0; round < 12; round++) {
            write(source, SIZE - 100, 100);
            copy.update(() -> {
                write(source, random.nextInt(SIZE - MIB), 1 + random.nextInt(MIB / 4));
                return false;
            });
            if (round % 4 == 2) {
                discardAll(source);
            }
            write(source, random.nextInt(SIZE), 1);

            copy.update(() -> false);

            assertThat(Files.mismatch(source, target)).as("round %d", round).isEqualTo(-1);
        }
    }

    @Test
    void unchangedBlocksAndHolesAreNotWritten() throws Exception {
        write(source, 0, MIB);
        write(source, 3 * MIB + 65536, 4096);
        copy.update(() -> false);
        try (DiskFile file = DiskFile.read(target)) {
            assertThat(file.nextData(MIB)).isEqualTo(3 * MIB + 65536);
        }
        write(target, 0, 100);

        copy.update(() -> false);

        assertThat(Files.mismatch(source, target)).as("the mark is still there").isBetween(0L, 99L);
    }

    @Test
    void anUpdateCanBeCancelled() {
        write(source, 0, 1);

        assertThatThrownBy(() -> copy.update(() -> true))
                .isInstanceOfSatisfying(
                        PoolException.class, e -> assertThat(e.problem()).isEqualTo(PoolException.Problem.CANCELLED));
    }

    private void write(Path file, long offset, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(offset);
            open.write(bytes);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static void discardAll(Path file) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(0);
            open.setLength(SIZE);
        }
    }
}
