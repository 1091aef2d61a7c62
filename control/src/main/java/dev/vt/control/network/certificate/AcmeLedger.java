package dev.vt.control.network.certificate;

import dev.vt.control.cluster.config.section.AcmeSection;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.network.certificate.CertificateEvent.Reason;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.Precondition;
import dev.vt.eventlog.SideOperation;
import dev.vt.eventlog.SideRecord;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores {@link AcmeLimits} as side records that expire, so that they outlast routes, restarts and leaders. All orgs
 * and the servers' own certificates share them. Thread-safe.
 */
final class AcmeLedger {
    private static final Logger log = LoggerFactory.getLogger(AcmeLedger.class);
    private static final String KIND = "acme_limit";

    private final StateReader state;
    private final SystemMutations system;
    private final Actor actor;

    /** @param actor of type {@code system} if only the leader may order */
    AcmeLedger(StateReader state, SystemMutations system, Actor actor) {
        this.state = state;
        this.system = system;
        this.actor = actor;
    }

    /** Within the caller's transaction. */
    static AcmeLimits read(Handle handle, AcmeSection config) {
        return new AcmeLimits(
                config,
                handle.createQuery("SELECT key, content FROM log.side_records WHERE kind = :kind")
                        .bind("kind", KIND)
                        .map((row, context) -> Map.entry(row.getString("key"), time(row.getBytes("content"))))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** Returns the accounting of one order. */
    AcmeClient.Meter meter(AcmeSection config, String hostname, boolean renewal) {
        return new AcmeClient.Meter() {
            @Override
            public void charge() throws IssuanceException {
                AcmeLimits.Wait[] wait = new AcmeLimits.Wait[1];
                SystemMutations.Outcome outcome = update(config, hostname, (limits, now) -> {
                    wait[0] = limits.waitFor(hostname, renewal)
                            .filter(each -> each.until().isAfter(now))
                            .orElse(null);
                    return wait[0] == null ? limits.charged(hostname, renewal, now) : limits;
                });
                if (wait[0] != null) {
                    throw new IssuanceException(Reason.RATE_LIMITED, wait[0].detail(), wait[0].until(), null);
                }
                if (outcome instanceof SystemMutations.Outcome.Refused refused) {
                    throw new IssuanceException(
                            Reason.CA_UNREACHABLE,
                            "cannot record the order: " + refused.problem().detail());
                }
            }

            @Override
            public void refund() {
                warnIfRefused(update(config, hostname, (limits, now) -> limits.refunded(hostname, renewal)));
            }

            @Override
            public void refusedUntil(Instant until) {
                warnIfRefused(update(config, hostname, (limits, now) -> limits.refused(hostname, until)));
            }

            private void warnIfRefused(SystemMutations.Outcome outcome) {
                if (outcome instanceof SystemMutations.Outcome.Refused refused) {
                    log.warn(
                            "cannot update the ACME limits hostname={} reason={}",
                            hostname,
                            refused.problem().detail());
                }
            }
        };
    }

    /** Synchronized, so that concurrent orders under one domain do not use up their retries on each other. */
    private synchronized SystemMutations.Outcome update(
            AcmeSection config, String hostname, BiFunction<AcmeLimits, Instant, AcmeLimits> change) {
        return system.run(actor, draft -> {
            Map<String, Instant> times = new HashMap<>();
            for (String key : new AcmeLimits(config, Map.of()).keys(hostname)) {
                // An expired record can be read until it is swept, but a precondition treats it as absent.
                Optional<SideRecord> stored = state.side(KIND, key)
                        .filter(record -> time(record.content()).isAfter(draft.now()));
                draft.race(new Precondition.Side(
                        KIND, key, stored.map(SideRecord::version).orElse(0)));
                stored.ifPresent(record -> times.put(key, time(record.content())));
            }
            change.apply(new AcmeLimits(config, times), draft.now()).times().forEach((key, time) -> {
                if (!time.equals(times.get(key))) {
                    write(draft, key, time);
                }
            });
        });
    }

    private static void write(Draft draft, String key, Instant time) {
        draft.side(
                time.isAfter(draft.now())
                        ? new SideOperation.Put(KIND, key, time.toString().getBytes(StandardCharsets.US_ASCII), time)
                        : new SideOperation.Delete(KIND, key));
    }

    private static Instant time(byte[] content) {
        return Instant.parse(new String(content, StandardCharsets.US_ASCII));
    }
}
