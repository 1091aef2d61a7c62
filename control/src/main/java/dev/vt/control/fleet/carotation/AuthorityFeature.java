package dev.vt.control.fleet.carotation;

import dev.vt.control.cluster.config.section.CertificatesSection;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.crypto.masterkey.KeyWrapper;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/** Registers the endpoints and reconciler of CA rotation. The rotation's event belongs to the cluster aggregate. */
public final class AuthorityFeature implements Feature {
    private final AuthorityHandlers handlers;
    private final AuthorityController controller;

    public AuthorityFeature(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            Clusters clusters,
            AuthorityFollowers followers,
            KeyWrapper keys,
            Supplier<CertificatesSection> config,
            Clock clock) {
        this.handlers = new AuthorityHandlers(
                mutations,
                state,
                clusters,
                followers,
                keys,
                () -> config.get().life(),
                () -> config.get().overlap(),
                clock);
        this.controller = new AuthorityController(
                state, clusters, system, followers, () -> config.get().overlap(), clock);
    }

    @Override
    public String name() {
        return "authority";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(controller);
    }
}
