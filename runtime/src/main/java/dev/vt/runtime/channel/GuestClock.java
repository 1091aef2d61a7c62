package dev.vt.runtime.channel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a guest's clock at the host's time. One virtual thread calls {@link #run}; any thread may call {@link #request}.
 *
 * <p>A message can wait for seconds in a busy or paused guest, so the host does not send the time. It reads the guest's
 * clock and sends the offset that the round trip proves, which stays valid however late it arrives.
 */
final class GuestClock {
    private static final Logger log = LoggerFactory.getLogger(GuestClock.class);
    static final Duration PERIOD = Duration.ofMinutes(1);
    /** A slower round trip is repeated. It is half of the error that an init without {@code clock_read} ignores. */
    private static final long PROMPT_MILLIS = 250;

    private static final int MAX_ATTEMPTS = 3;

    /** Sends a message to the guest and returns its reply. */
    interface Exchange {
        JsonNode ask(ObjectNode message) throws InterruptedException;
    }

    private final String instanceId;
    private final Exchange guest;
    private final InstantSource host;
    private final BlockingQueue<Boolean> requests = new ArrayBlockingQueue<>(1);

    GuestClock(String instanceId, Exchange guest, InstantSource host) {
        this.instanceId = instanceId;
        this.guest = guest;
        this.host = host;
    }

    /** Requests a correction. Never blocks. */
    void request() {
        requests.offer(true);
    }

    /** Corrects the clock at the first request, and from then on at each request and after each period, until interrupted. */
    void run(Duration period) {
        try {
            boolean requested = requests.take();
            while (true) {
                try {
                    correct(requested);
                    requested = false;
                } catch (ChannelException e) {
                    log.debug("guest clock not corrected instance={} detail={}", instanceId, e.detail());
                }
                requested |= requests.poll(period.toNanos(), TimeUnit.NANOSECONDS) != null;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Runs one correction at a time, because two would apply the same offset twice.
     *
     * @param resumed whether the guest may have been paused, so that an imprecise correction is better than none
     */
    synchronized void correct(boolean resumed) throws InterruptedException {
        for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
            long before = host.millis();
            JsonNode reading = guest.ask(Json.object().put("type", "clock_read"));
            long after = host.millis();
            boolean prompt = after - before <= PROMPT_MILLIS;
            if (reading.path("ok").asBoolean()) {
                adjust(before, reading.path("detail").asLong(), after);
            } else if (prompt || (resumed && attempt == MAX_ATTEMPTS)) {
                prompt = set();
            }
            if (prompt) {
                return;
            }
        }
    }

    /** The guest read its clock at an unknown moment between the two readings of the host. */
    private void adjust(long before, long guestMillis, long after) throws InterruptedException {
        long offset = Math.clamp(guestMillis, before, Math.max(before, after)) - guestMillis;
        if (offset != 0) {
            JsonNode reply = guest.ask(Json.object().put("type", "clock_adjust").put("offset_ms", offset));
            log.debug(
                    "guest clock is off instance={} offset_ms={} corrected={}",
                    instanceId,
                    offset,
                    reply.path("ok").asBoolean());
        }
    }

    /** Sends the time to an older init, which accepts nothing else. Returns whether it arrived promptly. */
    private boolean set() throws InterruptedException {
        long now = host.millis();
        guest.ask(Json.object().put("type", "clock").put("unix_ms", now));
        return host.millis() - now <= PROMPT_MILLIS;
    }
}
