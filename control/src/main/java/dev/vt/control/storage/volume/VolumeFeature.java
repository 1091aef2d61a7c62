package dev.vt.control.storage.volume;

import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.release.Releases;
import dev.vt.control.apps.scale.Scales;
import dev.vt.control.cluster.config.section.StorageSection;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.overview.OverviewSource;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Registers volumes and attachments. */
public final class VolumeFeature implements Feature {
    private final VolumeHandlers handlers;
    private final AttachmentHandlers attachments;

    private final PreparationHandler preparation;
    private final HoldReconciler hold;
    private final VolumeReplacement replacement;
    private final List<OverviewSource> overview;

    /**
     * @param config the committed configuration; a cached one could be older than the event that woke the reconciler
     */
    public VolumeFeature(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            Envs envs,
            Volumes volumes,
            Instances instances,
            Releases releases,
            DesiredReleases desired,
            Scales scales,
            Supplier<StorageSection> config,
            Clock clock) {
        this.handlers = new VolumeHandlers(mutations, state, envs, volumes, desired, scales);
        AttachmentChanges changes = new AttachmentChanges(volumes, instances, handlers::facts);
        this.attachments = new AttachmentHandlers(mutations, state, envs, volumes, changes);
        this.preparation = new PreparationHandler(mutations, envs, releases, desired, volumes);
        this.replacement = new VolumeReplacement(volumes, envs, changes, handlers::wanted, handlers::colocated);

        this.hold = new HoldReconciler(volumes, state, system, config, clock);
        this.overview = List.of(OverviewSource.problems("volumes", Access.org("volumes:read"), volumes::problems));
    }

    @Override
    public List<OverviewSource> overview() {
        return overview;
    }

    public VolumeReplacement replacement() {
        return replacement;
    }

    @Override
    public String name() {
        return "volume";
    }

    @Override
    public List<Endpoint> endpoints() {
        return Stream.of(handlers.endpoints(), attachments.endpoints(), List.of(preparation.endpoint()))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        VolumeEvent.CODEC.register(schemas);
        AttachmentEvent.CODEC.register(schemas);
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
