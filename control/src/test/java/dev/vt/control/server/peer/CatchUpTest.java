package dev.vt.control.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.control.framework.http.ClusterRole;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CatchUpTest {
    private static final Duration LIMIT = Duration.ofSeconds(3);

    private long now;
    private int attempts;
    private int failingAttempts;
    private boolean leader;
    private boolean hearsLeader = true;
    private final CatchUp catchUp = new CatchUp(new Role(), () -> now);

    @Test
    void aFollowerThatHearsTheLeaderButIsBehindDoesNotServe() throws InterruptedException {
        failingAttempts = Integer.MAX_VALUE;
        assertThat(catchUp.await(LIMIT)).isFalse();
        assertThat(attempts).isEqualTo(3);
    }

    @Test
    void aRequestWaitsWhileTheFollowerCatchesUp() throws InterruptedException {
        failingAttempts = 2;
        assertThat(catchUp.await(LIMIT)).isTrue();
        assertThat(attempts).isEqualTo(3);
    }

    @Test
    void aConfirmationIsReusedUntilItIsTooOld() throws InterruptedException {
        assertThat(catchUp.await(LIMIT)).isTrue();
        failingAttempts = Integer.MAX_VALUE;
        now += CatchUp.MAX_AGE.toNanos() - 1;
        assertThat(catchUp.await(LIMIT)).isTrue();
        now += 1;
        assertThat(catchUp.await(LIMIT)).isFalse();
    }

    @Test
    void nothingIsAskedWithoutALeaderOrOnTheLeader() throws InterruptedException {
        hearsLeader = false;
        assertThat(catchUp.await(LIMIT)).isFalse();
        leader = true;
        assertThat(catchUp.await(LIMIT)).isTrue();
        assertThat(attempts).isZero();
    }

    private final class Role implements ClusterRole {
        @Override
        public boolean executes() {
            return leader;
        }

        @Override
        public Optional<URI> leader() {
            return Optional.empty();
        }

        @Override
        public boolean confirm(Duration limit) {
            if (++attempts > failingAttempts) {
                return true;
            }
            now += limit.toNanos();
            return false;
        }

        @Override
        public Optional<Duration> sinceLeader() {
            return hearsLeader ? Optional.of(Duration.ZERO) : Optional.empty();
        }

        @Override
        public boolean departed() {
            return false;
        }

        @Override
        public boolean diverged() {
            return false;
        }
    }
}
