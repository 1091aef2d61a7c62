package dev.vt.agent.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.agent.diskjob.JobResult;
import dev.vt.agent.pool.DirPool;
import dev.vt.agent.pool.FileSystemTools;
import dev.vt.agent.pool.Pool;
import dev.vt.agent.pool.PoolException;
import dev.vt.agent.pool.StagedDevice;
import dev.vt.api.node.PlannedVolume;
import dev.vt.backup.Cancellation;
import dev.vt.runtime.HostVolumes;
import dev.vt.runtime.HostVolumes.Conversion;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when a conversion replaces the original and grants an origin. Needs e2fsprogs; the copy itself is a fake. */
class ConversionJobTest {
    private static final String ID = "vol_a";
    private static final long SIZE = 8L << 20;
    private static final PlannedVolume VOLUME = new PlannedVolume(
            ID,
            1,
            "default",
            SIZE,
            "ext4",
            "aaaaaaaa-0000-4000-8000-000000000001",
            PlannedVolume.Desired.PRESENT,
            List.of());

    @TempDir
    Path directory;

    private final FileSystemTools tools = new FileSystemTools();
    private final Cancellation cancellation = new Cancellation();
    private final List<HostOrigin> granted = new ArrayList<>();
    private Pool pool;
    private Path device;
    private HostOrigin original;

    @BeforeEach
    void createDevice() throws InterruptedException {
        pool = DirPool.open("default", directory);
        try (StagedDevice staged = pool.stage(ID, SIZE)) {
            tools.makeExt4(staged.path(), VOLUME.fsUuid());
            staged.commit();
        }
        device = pool.device(ID).orElseThrow();
        original = HostOrigin.of(device).orElseThrow();
    }

    @Test
    void onlyTheConvertedFileIsMountable() throws Exception {
        VolumeRecord record = VolumeRecord.fresh(VOLUME);
        assertThat(record.isMountableByHost(original)).isFalse();
        assertThat(run(pool, () -> Conversion.DONE).isSuccess()).isTrue();
        record = record.withHostOrigin(granted.getFirst());
        assertThat(record.isMountableByHost(HostOrigin.of(device).orElseThrow()))
                .isTrue();

        Path copy = Files.copy(device, directory.resolve("copy"), StandardCopyOption.COPY_ATTRIBUTES);
        HostOrigin other = HostOrigin.of(copy).orElseThrow();
        assertThat(record.isMountableByHost(other)).isFalse();
        assertThat(record.withHolder("inst_1").isMountableByHost(other)).isFalse();
    }

    @Test
    void failedOrCancelledCopyLeavesTheOriginal() throws Exception {
        assertThat(run(pool, () -> Conversion.TARGET_FULL).detail()).endsWith("vt volumes resize vol_a --size 1Gi");
        assertThatThrownBy(() -> run(pool, () -> {
                    cancellation.cancel();
                    return Conversion.DONE;
                }))
                .isInstanceOf(PoolException.class);
        assertUnchanged();
    }

    @Test
    void poolWithoutSpaceForTheCopyIsReported() throws Exception {
        Pool.Facts full = new Pool.Facts("dir", "copy", 1000L << 20, 60L << 20, null);
        Pool nearlyFull = (Pool) Proxy.newProxyInstance(
                Pool.class.getClassLoader(),
                new Class<?>[] {Pool.class},
                (self, method, arguments) -> method.getName().equals("facts") ? full : method.invoke(pool, arguments));
        assertThat(run(nearlyFull, () -> Conversion.DONE).detail())
                .startsWith("pool default needs 100 MiB free for the copy and has 60 MiB");
        assertUnchanged();
    }

    private void assertUnchanged() throws IOException {
        assertThat(granted).isEmpty();
        assertThat(HostOrigin.of(device)).contains(original);
        assertThat(directory.resolve("partial")).isEmptyDirectory();
        assertThat(Files.size(device)).isEqualTo(SIZE);
        assertThat(pool.isFree(ID)).isTrue();
    }

    private JobResult run(Pool in, Supplier<Conversion> copy) throws InterruptedException {
        return new ConversionJob(in, tools, new FakeHost(copy), VOLUME, granted::add).run(cancellation);
    }

    private record FakeHost(Supplier<Conversion> copy) implements HostVolumes {
        @Override
        public Conversion convert(Path source, Path target, Duration limit) {
            return copy.get();
        }

        @Override
        public boolean growsWhenMounted() {
            return true;
        }

        @Override
        public void grow(String vmId, Path device, long bytes, Duration limit) {
            throw new IllegalStateException("nothing is mounted");
        }

        @Override
        public boolean isMounted(String vmId, Path device) {
            return false;
        }

        @Override
        public Frozen freeze(String vmId, Path device, Duration limit) {
            throw new IllegalStateException("nothing is mounted");
        }
    }
}
