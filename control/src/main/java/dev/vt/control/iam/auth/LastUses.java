package dev.vt.control.iam.auth;

import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records when each member, service principal and grant was last used in an org. Requests write only to memory. A thread on every server stores the
 * times as side records, at most once an hour for each, so a stored time can be an hour too early. Thread-safe.
 */
public final class LastUses {
    private static final Logger log = LoggerFactory.getLogger(LastUses.class);
    private static final String KIND = "last_use";
    private static final Duration PERIOD = Duration.ofMinutes(1);
    private static final Duration PRECISION = Duration.ofHours(1);
    private static final Duration RETENTION = Duration.ofDays(400);
    private static final int MAX_PENDING = 100_000;

    private final ServerContext context;
    private final Map<String, Instant> pending = new ConcurrentHashMap<>();

    public LastUses(ServerContext context) {
        this.context = context;
    }

    void record(String orgId, String id) {
        if (pending.size() < MAX_PENDING) {
            pending.put(key(orgId, id), context.clock().instant().truncatedTo(ChronoUnit.SECONDS));
        }
    }

    /** @param id of a user, a service principal or a grant */
    public Optional<Instant> of(String orgId, String id) {
        String key = key(orgId, id);
        return Optional.ofNullable(pending.get(key))
                .or(() -> context.state().side(KIND, key).map(LastUses::time));
    }

    /** Starts storing the times. The caller closes the result. */
    public AutoCloseable start() {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofVirtual().name("last-uses").factory());
        var _ = timer.scheduleWithFixedDelay(this::flush, PERIOD.toSeconds(), PERIOD.toSeconds(), TimeUnit.SECONDS);
        return timer::shutdownNow;
    }

    /** Stores the pending times. It stops at the first failure; the next run is the retry. */
    public void flush() {
        try {
            for (Map.Entry<String, Instant> use : Map.copyOf(pending).entrySet()) {
                if (store(use.getKey(), use.getValue()) instanceof SystemMutations.Outcome.Refused) {
                    return;
                }
                pending.remove(use.getKey(), use.getValue());
            }
        } catch (RuntimeException e) {
            log.warn("cannot store the times of last use", e);
        }
    }

    private SystemMutations.Outcome store(String key, Instant used) {
        return context.system().onAnyServer("last-uses", draft -> {
            Optional<SideRecord> stored =
                    context.state().side(KIND, key).filter(record -> !record.isExpiredAt(draft.now()));
            if (stored.isEmpty()
                    || time(stored.get()).plus(PRECISION).isBefore(used)
                    || time(stored.get()).isAfter(draft.now().plus(PRECISION))) {
                draft.race(new Precondition.Side(
                                KIND, key, stored.map(SideRecord::version).orElse(0)))
                        .side(new SideOperation.Put(
                                KIND, key, used.toString().getBytes(StandardCharsets.US_ASCII), used.plus(RETENTION)));
            }
        });
    }

    private static Instant time(SideRecord stored) {
        return Instant.parse(new String(stored.content(), StandardCharsets.US_ASCII));
    }

    private static String key(String orgId, String id) {
        return orgId + "/" + id;
    }
}
