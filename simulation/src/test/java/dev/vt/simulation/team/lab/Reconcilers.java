package dev.vt.simulation.team.lab;

import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.server.ControlPlane;
import dev.vt.eventlog.StoredEvent;
import java.time.Clock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the server's reconcilers when an event wakes them or their period has passed on the simulated clock. The test's
 * thread runs them while time passes. A second thread runs them every few seconds, concurrently with the requests.
 */
final class Reconcilers implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Reconcilers.class);

    private final ControlPlane server;
    private final Clock clock;
    private final Map<Reconciler, Instant> due = new LinkedHashMap<>();
    private final ScheduledExecutorService background = Executors.newSingleThreadScheduledExecutor();
    private long cursor;

    Reconcilers(ControlPlane server, Clock clock) {
        this.server = server;
        this.clock = clock;
        this.cursor = server.store().head();
        server.reconcilers().forEach(reconciler -> due.put(reconciler, Instant.MIN));
        background.scheduleWithFixedDelay(this::runDue, 3, 3, TimeUnit.SECONDS);
    }

    synchronized void runDue() {
        for (Reconciler reconciler : List.copyOf(due.keySet())) {
            try {
                wake();
                if (!clock.instant().isBefore(due.get(reconciler))) {
                    reconciler
                            .reconcile()
                            .problems()
                            .forEach(problem -> log.info("reconciler={} problem={}", reconciler.name(), problem));
                    due.put(reconciler, clock.instant().plus(reconciler.period()));
                }
            } catch (RuntimeException e) {
                log.error("reconciler failed name={}", reconciler.name(), e);
            }
        }
    }

    private void wake() {
        if (cursor < server.store().head()) {
            for (StoredEvent event : server.store().events(cursor, 1000)) {
                cursor = event.eventId();
                due.replaceAll((reconciler, time) -> reconciler.wakesOn(event.type()) ? Instant.MIN : time);
            }
        }
    }

    @Override
    public void close() {
        background.close();
    }
}
