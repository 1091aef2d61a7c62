package dev.vt.control.fleet.carotation;

import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.crypto.ca.Authorities;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Advances a CA rotation once every member has applied the current step and the overlap period has passed. */
final class AuthorityController implements Reconciler {
    private final StateReader state;
    private final Clusters clusters;
    private final SystemMutations system;
    private final AuthorityFollowers followers;
    private final Supplier<Duration> overlap;
    private final Clock clock;

    AuthorityController(
            StateReader state,
            Clusters clusters,
            SystemMutations system,
            AuthorityFollowers followers,
            Supplier<Duration> overlap,
            Clock clock) {
        this.state = state;
        this.clusters = clusters;
        this.system = system;
        this.followers = followers;
        this.overlap = overlap;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "authority";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(5);
    }

    @Override
    public ReconcileReport reconcile() {
        Optional<Authorities.Status> standing = Authorities.status(state);
        if (standing.isEmpty()) {
            return ReconcileReport.NOTHING;
        }
        Authorities.Status now = standing.get();
        Instant nextAt = AuthorityDecider.nextAt(now.step(), now.since(), overlap.get());
        if (nextAt == null || clock.instant().isBefore(nextAt)) {
            return ReconcileReport.NOTHING;
        }
        int awaited = followers.awaited(now.fingerprints()).size();
        if (awaited > 0) {
            return ReconcileReport.of(awaited, 0);
        }
        SystemMutations.Outcome outcome = system.asSystem("authority", draft -> {
            if (Authorities.status(state).filter(now::equals).isPresent()) {
                Authorities.advance(draft, state, Cluster.key(clusters.require().id()));
            }
        });
        return ReconcileReport.of(1, List.of(outcome));
    }
}
