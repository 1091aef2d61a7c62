package dev.vt.agent.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vt.agent.pool.PoolException.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the sparse file pool with the snapshot method that the test directory supports. */
class DirPoolTest extends PoolContract {
    @TempDir
    Path directory;

    @Override
    protected Pool newPool() {
        return DirPool.open("default", directory);
    }

    @Override
    protected List<String> contents() throws IOException {
        List<String> names = new ArrayList<>();
        for (String part : List.of("devices", "snapshots", "partial")) {
            try (Stream<Path> files = Files.list(directory.resolve(part))) {
                files.forEach(file -> names.add(part + "/" + file.getFileName()));
            }
        }
        return names;
    }

    @Test
    void nothingNewIsMadeWhenLittleIsFree() throws Exception {
        long[] free = {50};
        DirPool pool = new DirPool("default", directory, space(free));
        create(pool);
        free[0] = 19;
        assertThat(pool.facts().isLow()).isTrue();
        assertThat(pool.facts().isFull()).isFalse();
        pool.takeSnapshot("vol_0000000000000000000000000a", "snap_1", () -> false);
        free[0] = 9;
        assertThat(pool.facts().isFull()).isTrue();
        assertProblem(Problem.POOL_LOW_SPACE, () -> pool.stage("vol_b", 1 << 20));
        assertProblem(
                Problem.POOL_LOW_SPACE,
                () -> pool.takeSnapshot("vol_0000000000000000000000000a", "snap_2", () -> false));
        assertThat(contents()).hasSize(2);
    }

    @Test
    void aCopyStopsBeforeItFillsThePool() throws Exception {
        long[] free = {50};
        DirPool pool = new DirPool("default", directory, space(free));
        assumeTrue(pool.pausesWriters());
        try (StagedDevice device = pool.stage("vol_b", 1)) {
            Files.write(device.path(), new byte[] {1});
            device.commit();
        }
        DeviceCopy copy = pool.stageCopy("vol_b");
        free[0] = 9;

        assertProblem(Problem.POOL_LOW_SPACE, () -> copy.updater().update(() -> false));
    }

    /** In a degraded pool, existing volumes keep working and no new ones are created. */
    @Test
    void aPoolWhoseProbeFailsIsDegradedUntilItWorks() throws Exception {
        create(DirPool.open("default", directory));
        Files.delete(directory.resolve("partial"));
        Files.writeString(directory.resolve("partial"), "in the way");
        DirPool pool = DirPool.open("default", directory);
        assertThat(pool.facts().degraded()).isEqualTo("probe_failed");
        assertProblem(Problem.DRIVER_ERROR, () -> pool.stage("vol_b", 1 << 20));
        assertThat(pool.size("vol_0000000000000000000000000a")).isEqualTo(64L << 20);
        assertThat(pool.isFree("vol_0000000000000000000000000a")).isTrue();
        Files.delete(directory.resolve("partial"));
        assertThat(pool.facts().degraded()).isNull();
    }

    @Test
    void aCancelledCopyLeavesNothing() throws Exception {
        DirPool pool = DirPool.open("default", directory);
        create(pool);
        write(pool.device("vol_0000000000000000000000000a").orElseThrow(), 0, "bytes");
        if (pool.pausesWriters()) {
            assertProblem(
                    Problem.CANCELLED, () -> pool.takeSnapshot("vol_0000000000000000000000000a", "snap_1", () -> true));
            assertThat(contents()).containsExactly("devices/vol_0000000000000000000000000a.raw");
        }
    }

    private static DirPool.Space space(long[] free) {
        return new DirPool.Space() {
            @Override
            public long total() {
                return 100;
            }

            @Override
            public long usable() {
                return free[0];
            }
        };
    }
}
