package dev.vt.agent.vmbackup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.agent.pool.DeviceCopy;
import dev.vt.agent.pool.PoolException;
import dev.vt.agent.pool.StagedDevice;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Tests the pause limit of 10 s with disks whose updates take scripted times. */
class LiveCopyTest {
    private long seconds;

    @Test
    void onlyTheLastUpdateOfEachDiskIsLeftForThePause() {
        LiveCopy live = live(disk(false, 8, 2), disk(true, 1));

        live.prepare();
        assertThat(seconds).isEqualTo(8);
        live.finish();
        assertThat(seconds).isEqualTo(11);
    }

    @Test
    void theFirstCopyMayTakeLongerThanThePause() {
        LiveCopy live = live(disk(false, 100, 5, 4));

        live.prepare();
        live.finish();

        assertThat(seconds).isEqualTo(109);
    }

    @Test
    void aBackupThatCannotKeepTheLimitFailsBeforeThePause() {
        assertPauseLimit(live(disk(false, 100, 50))::prepare);
        assertThat(seconds).isEqualTo(110);
    }

    @Test
    void theLimitIsSharedByAllDisks() {
        LiveCopy live = live(disk(false, 1, 7), disk(false, 1, 7));
        live.prepare();

        assertPauseLimit(live::finish);
        assertThat(seconds).isEqualTo(12);
    }

    private static void assertPauseLimit(Runnable step) {
        assertThatThrownBy(step::run)
                .isInstanceOfSatisfying(
                        PoolException.class, e -> assertThat(e.problem()).isEqualTo(PoolException.Problem.PAUSE_LIMIT));
    }

    private LiveCopy live(DeviceCopy... disks) {
        return new LiveCopy(List.of(disks), Duration.ofSeconds(10), () -> false, () -> seconds * 1_000_000_000L);
    }

    private DeviceCopy disk(boolean reflink, Integer... updateSeconds) {
        Queue<Integer> script = new ArrayDeque<>(List.of(updateSeconds));
        return new DeviceCopy(new NoFile(), reflink, cancelled -> {
            for (int left = script.remove(); left > 0; left--) {
                if (cancelled.getAsBoolean()) {
                    throw new PoolException(PoolException.Problem.CANCELLED, "cancelled");
                }
                seconds++;
            }
        });
    }

    private static final class NoFile implements StagedDevice {
        @Override
        public Path path() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void commit() {}

        @Override
        public void close() {}
    }
}
