package dev.vt.control.volume;

import dev.vt.control.config.ClusterConfig;
import dev.vt.control.desired.DesiredReleases;
import dev.vt.control.env.Envs;
import dev.vt.control.feature.Feature;
import dev.vt.control.feature.Mutations;
import dev.vt.control.feature.Reconciler;
import dev.vt.control.feature.StateReader;
import dev.vt.control.feature.SystemMutations;
import dev.vt.control.http.Endpoint;
import dev.vt.control.placement.Instances;
import dev.vt.control.scale.Scales;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Registers the nouns. */
public final class VolumeFeature implements Feature {
    private final VolumeHandlers handlers;
    private final AttachmentHandlers attachments;
    private final PoolHandlers pools;
    private final HoldReconciler hold;
    private final Handover handover;

    /** @param config as of now: what woke the reconciler may be newer than what a watch has seen */
    public VolumeFeature(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            Envs envs,
            Volumes volumes,
            Instances instances,
            DesiredReleases desired,
            Scales scales,
            Supplier<ClusterConfig.Storage> config,
            Clock clock) {
        this.handlers = new VolumeHandlers(mutations, state, envs, volumes, desired, scales);
        AttachmentChanges changes = new AttachmentChanges(volumes, instances, handlers::facts);
        this.attachments = new AttachmentHandlers(mutations, state, envs, volumes, changes);
        this.handover = new Handover(volumes, envs, changes, handlers::wanted);
        this.pools = new PoolHandlers(state, volumes);
        this.hold = new HoldReconciler(volumes, state, system, config, clock);
    }

    /** For volumes that move. */
    public Handover handover() {
        return handover;
    }

    @Override
    public String name() {
        return "volume";
    }

    @Override
    public List<Endpoint> endpoints() {
        return Stream.of(handlers.endpoints(), attachments.endpoints(), pools.endpoints())
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(VolumeFeature.class, "volume.events.json");
        schemas.resource(VolumeFeature.class, "attachment.events.json");
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new VolumeProjection());
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(hold);
    }
}
