package dev.vt.agent.network;

import dev.vt.agent.sleep.SleepNetwork;
import java.time.Duration;

/** Decides when the host's network is inspected: soon after the kernel reports a change, and periodically. Runs on its own thread. */
final class RepairLoop {
    private static final Duration PERIOD = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);
    /** On a host whose network changes constantly, each inspection is paid for by a pause of this many times its duration. */
    private static final int PAUSE_FACTOR = 20;
    /** The pause that may be owed without being taken, so that a deploy does not delay the next repair. */
    private static final Duration BURST = Duration.ofMinutes(2);

    private RepairLoop() {}

    /** Runs until it is interrupted. */
    static void run(HostNetwork network, SleepNetwork sleeping) throws InterruptedException {
        try (HostChanges changes = new HostChanges()) {
            long refreshed = System.nanoTime();
            long owed = 0;
            while (true) {
                long started = System.nanoTime();
                boolean changed = changes.take();
                boolean adopted = network.guests().takeAdopted();
                boolean due = started - refreshed >= PERIOD.toNanos();
                if (changed || adopted || due) {
                    network.repair(sleeping);
                }
                if (changed) {
                    owed = Math.min(
                            owed + (System.nanoTime() - started) * PAUSE_FACTOR,
                            BURST.plus(MAX_PAUSE).toNanos());
                }
                if (due) {
                    network.refresh();
                    refreshed = started;
                }
                long pause = Math.max(POLL.toNanos(), owed - BURST.toNanos());
                Thread.sleep(Duration.ofNanos(pause));
                owed = Math.max(0, owed - pause);
            }
        }
    }
}
