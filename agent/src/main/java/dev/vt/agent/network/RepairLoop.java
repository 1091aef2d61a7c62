package dev.vt.agent.network;

import dev.vt.agent.sleep.SleepNetwork;
import java.time.Duration;

/** Decides when the host's network is inspected: soon after the kernel reports a change, and periodically. Runs on its own thread. */
final class RepairLoop {
    private static final Duration PERIOD = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofSeconds(1);
    /** Limits inspections to a twentieth of the time on a host whose network changes constantly. */
    private static final int PAUSE_FACTOR = 20;

    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    private RepairLoop() {}

    /** Runs until it is interrupted. */
    static void run(HostNetwork network, SleepNetwork sleeping) throws InterruptedException {
        try (HostChanges changes = new HostChanges()) {
            long refreshed = System.nanoTime();
            while (true) {
                long started = System.nanoTime();
                boolean changed = changes.take();
                boolean adopted = network.guests().takeAdopted();
                boolean due = started - refreshed >= PERIOD.toNanos();
                if (changed || adopted || due) {
                    network.repair(sleeping);
                }
                long pause = changed ? (System.nanoTime() - started) * PAUSE_FACTOR : 0;
                if (due) {
                    network.refresh();
                    refreshed = started;
                }
                Thread.sleep(Duration.ofNanos(Math.clamp(pause, POLL.toNanos(), MAX_PAUSE.toNanos())));
            }
        }
    }
}
