package dev.vt.control.framework.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AccessWatchTest {
    private Optional<Duration> sinceLeader = Optional.of(Duration.ZERO);
    private Runnable authorize = () -> {};
    private final AccessWatch watch = new AccessWatch(new Follower(), () -> authorize.run(), 0);

    private Optional<ErrorCode> at(long millis) {
        return watch.check(Duration.ofMillis(millis).toNanos());
    }

    private void refuse(ErrorCode code) {
        authorize = () -> {
            throw new ProblemException(Problem.of(code, "refused"));
        };
    }

    @Test
    void aRefusalIsALossOfAccess() {
        assertThat(at(60_000)).isEmpty();
        refuse(ErrorCode.INSUFFICIENT_SCOPE);
        assertThat(at(60_750)).contains(ErrorCode.INSUFFICIENT_SCOPE);
    }

    @Test
    void anElectionEndsNothing() {
        sinceLeader = Optional.empty();
        assertThat(at(3_000)).isEmpty();
        sinceLeader = Optional.of(Duration.ofMillis(100));
        assertThat(at(6_000)).isEmpty();
    }

    @Test
    void aServerThatIsCutOffCountsFromTheLeadersLastMessage() {
        sinceLeader = Optional.of(Duration.ofSeconds(1));
        assertThat(at(11_000)).isEmpty();
        sinceLeader = Optional.empty();
        assertThat(at(14_000)).isEmpty();
        assertThat(at(14_001)).contains(ErrorCode.STALE_SERVER);
    }

    @Test
    void accessThatCannotBeCheckedIsNotAssumedForever() {
        refuse(ErrorCode.UNAVAILABLE);
        assertThat(at(4_000)).isEmpty();
        assertThat(at(4_001)).contains(ErrorCode.STALE_SERVER);
    }

    private final class Follower implements ClusterRole {
        @Override
        public boolean executes() {
            return false;
        }

        @Override
        public Optional<URI> leader() {
            return Optional.empty();
        }

        @Override
        public boolean confirm(Duration limit) {
            return false;
        }

        @Override
        public Optional<Duration> sinceLeader() {
            return sinceLeader;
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
