package dev.vt.agent.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.runtime.GuestAgent;
import dev.vt.runtime.GuestAgent.State;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class GuestAgentMonitorTest {
    private static final Duration LIMIT = GuestAgentMonitor.MAX_FREEZE;

    private static final class Guest implements GuestAgent {
        boolean listening = true;
        boolean silent;
        boolean frozen;

        private void answer() throws IOException {
            if (silent) {
                throw new IOException("timeout");
            }
        }

        @Override
        public boolean isListening() {
            return listening;
        }

        @Override
        public boolean isFrozen(Duration timeout) throws IOException {
            answer();
            return frozen;
        }

        @Override
        public int freeze(Duration timeout) throws IOException {
            frozen = true;
            answer();
            return 1;
        }

        @Override
        public void thaw(Duration timeout) throws IOException {
            answer();
            frozen = false;
        }

        @Override
        public void shutDown(Duration timeout) throws IOException {
            answer();
        }
    }

    private final Guest guest = new Guest();
    private long now;
    private final GuestAgentMonitor monitor = new GuestAgentMonitor("vm_1", guest, () -> now);

    @Test
    void aFreezeLastsUntilItsLimit() throws Exception {
        assertThat(monitor.freeze(LIMIT, LIMIT)).isTrue();
        now += LIMIT.toNanos() - 1;
        monitor.probe();
        assertThat(guest.frozen).isTrue();
        now++;
        monitor.probe();
        assertThat(guest.frozen).isFalse();
    }

    @Test
    void aLostThawIsRepeated() throws Exception {
        monitor.freeze(LIMIT, LIMIT);
        guest.silent = true;
        monitor.thaw();
        assertThat(monitor.state()).isEqualTo(State.NOT_RESPONDING);
        guest.silent = false;
        monitor.probe();
        assertThat(guest.frozen).isFalse();
        assertThat(monitor.state()).isEqualTo(State.RESPONDING);
    }

    @Test
    void aFreezeThatCompletesAfterItsTimeoutIsUndone() throws Exception {
        guest.silent = true;
        assertThat(monitor.freeze(LIMIT, LIMIT)).isFalse();
        guest.silent = false;
        monitor.probe();
        assertThat(guest.frozen).isFalse();
    }

    @Test
    void aGuestThatAnEarlierProcessFrozeIsThawed() throws Exception {
        guest.frozen = true;
        monitor.probe();
        assertThat(guest.frozen).isFalse();
    }

    @Test
    void nothingIsSentToAGuestWithoutAnAgent() throws Exception {
        guest.listening = false;
        assertThat(monitor.freeze(LIMIT, LIMIT)).isFalse();
        assertThat(monitor.shutDown(LIMIT)).isFalse();
        assertThat(guest.frozen).isFalse();
        assertThat(monitor.state()).isEqualTo(State.NOT_RUNNING);
    }
}
