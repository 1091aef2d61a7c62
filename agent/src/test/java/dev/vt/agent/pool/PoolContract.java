package dev.vt.agent.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.agent.pool.PoolException.Problem;
import dev.vt.os.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of every pool, regardless of its snapshot method. */
abstract class PoolContract {
    private static final String VOLUME = "vol_0000000000000000000000000a";
    private static final String SNAPSHOT = "snap_0000000000000000000000000b";
    private static final long SIZE = 64L << 20;

    private Pool pool;

    /** Opens the same pool on each call, as after an agent restart. */
    protected abstract Pool newPool() throws IOException;

    /** Returns the names of all files in the pool, excluding its own directories. */
    protected abstract List<String> contents() throws IOException;

    @BeforeEach
    void openPool() throws IOException {
        pool = newPool();
        assertThat(contents()).isEmpty();
    }

    /** This also holds where a previous volume had data. */
    @Test
    void aRecreatedDeviceContainsOnlyZeros() throws Exception {
        create(pool);
        write(device(), SIZE - 8, "secret of the owner before");
        pool.delete(VOLUME);
        assertThat(contents()).isEmpty();
        create(pool);
        assertThat(pool.size(VOLUME)).isEqualTo(SIZE);
        assertThat(allZero(device())).isTrue();
    }

    @Test
    void anUncommittedDeviceIsDiscarded() throws Exception {
        try (StagedDevice staged = pool.stage(VOLUME, SIZE)) {
            write(staged.path(), 0, "half");
            assertThat(pool.device(VOLUME)).isEmpty();
        }
        assertThat(contents()).isEmpty();
    }

    /** The staged device is left by a crashed agent. */
    @Test
    void leftoverDraftsAreRemoved() throws Exception {
        pool.stage(VOLUME, SIZE);
        assertThat(contents()).hasSize(1);
        Pool next = newPool();
        next.removeStaged();
        assertThat(contents()).isEmpty();
        assertThat(next.device(VOLUME)).isEmpty();
    }

    /** Creating a device never replaces an existing one. */
    @Test
    void aDeviceIsNotMadeTwice() {
        create(pool);
        assertProblem(Problem.DRIVER_ERROR, () -> pool.stage(VOLUME, SIZE));
    }

    @Test
    void snapshotKeepsTheBytesOfItsMoment() throws Exception {
        create(pool);
        write(device(), 12345, "before");
        assertThat(pool.takeSnapshot(VOLUME, SNAPSHOT, () -> false)).isEqualTo(SIZE);
        write(device(), 12345, "after!");
        Path snapshot = pool.snapshot(VOLUME, SNAPSHOT).orElseThrow();
        assertThat(read(snapshot, 12345, 6)).isEqualTo("before");
        assertThat(Files.size(snapshot)).isEqualTo(SIZE);
        assertThat(pool.snapshots(VOLUME)).containsExactly(SNAPSHOT);
        assertThat(newPool().snapshots(VOLUME)).containsExactly(SNAPSHOT);
        pool.deleteSnapshot(VOLUME, SNAPSHOT);
        assertThat(pool.snapshots(VOLUME)).isEmpty();
        assertThat(read(device(), 12345, 6)).isEqualTo("after!");
    }

    /** A snapshot of an empty terabyte takes no space. */
    @Test
    void snapshotOfASparseDeviceStaysSparse() throws Exception {
        try (StagedDevice staged = pool.stage(VOLUME, 1L << 40)) {
            write(staged.path(), 1L << 39, "one block");
            staged.commit();
        }
        pool.takeSnapshot(VOLUME, SNAPSHOT, () -> false);
        Path snapshot = pool.snapshot(VOLUME, SNAPSHOT).orElseThrow();
        assertThat(Files.size(snapshot)).isEqualTo(1L << 40);
        assertThat(read(snapshot, 1L << 39, 9)).isEqualTo("one block");
        try (DiskFile map = DiskFile.read(snapshot)) {
            long data = map.nextData(0);
            assertThat(data).isLessThanOrEqualTo(1L << 39).isGreaterThan((1L << 39) - (1 << 20));
            assertThat(map.nextData(map.nextHole(data))).isEqualTo(-1);
        }
    }

    @Test
    void deletingFreesTheSnapshotsToo() throws Exception {
        create(pool);
        pool.takeSnapshot(VOLUME, SNAPSHOT, () -> false);
        pool.delete(VOLUME);
        pool.delete(VOLUME);
        assertThat(contents()).isEmpty();
    }

    @Test
    void growingKeepsWhatWasWrittenAndAddsZeros() throws Exception {
        create(pool);
        write(device(), SIZE - 6, "at end");
        pool.grow(VOLUME, 2 * SIZE);
        assertThat(pool.size(VOLUME)).isEqualTo(2 * SIZE);
        assertThat(read(device(), SIZE - 6, 12)).isEqualTo("at end\0\0\0\0\0\0");
        assertThatThrownBy(() -> pool.grow(VOLUME, SIZE)).isInstanceOf(IllegalStateException.class);
    }

    /** A locked device cannot be changed or deleted. */
    @Test
    void aLockedDeviceIsNeitherGrownNorFreed() throws Exception {
        create(pool);
        assertThat(pool.isFree(VOLUME)).isTrue();
        try (DiskFile held = DiskFile.write(device())) {
            assertThat(held.tryLock()).isTrue();
            assertThat(pool.isFree(VOLUME)).isFalse();
            assertProblem(Problem.BUSY, () -> pool.grow(VOLUME, 2 * SIZE));
            assertProblem(Problem.BUSY, () -> pool.delete(VOLUME));
        }
        assertThat(pool.isFree(VOLUME)).isTrue();
        assertThat(pool.size(VOLUME)).isEqualTo(SIZE);
    }

    @Test
    void aMissingDeviceIsReportedAsNotOnNode() {
        assertProblem(Problem.NOT_ON_NODE, () -> pool.size(VOLUME));
        assertProblem(Problem.NOT_ON_NODE, () -> pool.isFree(VOLUME));
        assertProblem(Problem.NOT_ON_NODE, () -> pool.takeSnapshot(VOLUME, SNAPSHOT, () -> false));
        assertThat(pool.snapshot(VOLUME, SNAPSHOT)).isEmpty();
        assertThat(pool.snapshots(VOLUME)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                ".",
                "..",
                "../vol_a",
                "vol_a/../../etc",
                "/etc/passwd",
                "vol_a\0",
                "vol_a\n",
                "vol_A",
                "vol_",
                "vol_ä",
                "vol_a.raw",
                "-vol_a"
            })
    void hostileIdsNameNoFile(String id) throws Exception {
        assertThatThrownBy(() -> pool.stage(id, SIZE)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> pool.device(id)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> pool.delete(id)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> pool.snapshot(VOLUME, id)).isInstanceOf(IllegalArgumentException.class);
        assertThat(contents()).isEmpty();
    }

    protected static void create(Pool in) {
        try (StagedDevice staged = in.stage(VOLUME, SIZE)) {
            staged.commit();
        }
    }

    protected static void assertProblem(Problem problem, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        PoolException.class, e -> assertThat(e.problem()).isEqualTo(problem));
    }

    private Path device() {
        return pool.device(VOLUME).orElseThrow();
    }

    static void write(Path file, long at, String text) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long room = Math.min(text.length(), channel.size() - at);
            channel.write(
                    ByteBuffer.wrap(text.getBytes(java.nio.charset.StandardCharsets.US_ASCII), 0, (int) room), at);
        }
    }

    private static String read(Path file, long at, int length) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            ByteBuffer bytes = ByteBuffer.allocate(length);
            while (bytes.hasRemaining() && channel.read(bytes, at + bytes.position()) >= 0) {
                // until it is full
            }
            return new String(bytes.array(), java.nio.charset.StandardCharsets.US_ASCII);
        }
    }

    private static boolean allZero(Path file) throws IOException {
        try (DiskFile map = DiskFile.read(file)) {
            return map.nextData(0) < 0;
        }
    }
}
