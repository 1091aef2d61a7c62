package dev.vt.control.cluster.membership;

import dev.vt.control.cluster.config.section.RaftSection;
import dev.vt.control.cluster.metadata.ClusterProjection;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.audit.ReadAudits;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.raft.RaftMembership;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Registers the cluster, its servers, and the log maintenance endpoints. */
public final class ClusterFeature implements Feature {
    private final ClusterHandlers handlers;
    private final List<Reconciler> reconcilers;

    /**
     * @param group the Raft group; null in direct mode
     * @param config the active Raft configuration
     * @param diverged whether a server's state has diverged, so that it must be reseeded
     * @param diskFull whether another server's disk is full
     * @param featureLevelOf the feature level that another server supports; 0 if it has not reported recently
     * @param conditions the current problems of the other domains
     */
    public ClusterFeature(
            Mutations mutations,
            SystemMutations system,
            StateReader state,
            Clusters clusters,
            Maintenance maintenance,
            ReadAudits reads,
            @Nullable Supplier<RaftMembership> group,
            Supplier<RaftSection> config,
            String self,
            Clock clock,
            Predicate<String> diverged,
            Predicate<String> diskFull,
            ToIntFunction<String> featureLevelOf,
            Supplier<List<ClusterCondition>> conditions) {
        Servers servers = new Servers(state);
        this.handlers = new ClusterHandlers(
                mutations, state, clusters, servers, maintenance, reads, group, config, self, conditions);
        List<Reconciler> all = new ArrayList<>();
        all.add(new FeatureLevelReconciler(state, clusters, system, FeatureLevels.SUPPORTED, featureLevelOf));
        if (group != null) {
            all.add(new MembershipController(
                    group, servers, system, self, config, clock, new SecureRandom()::nextDouble, diverged, diskFull));
        }
        this.reconcilers = List.copyOf(all);
    }

    @Override
    public String name() {
        return "cluster";
    }

    @Override
    public List<Endpoint> endpoints() {
        return handlers.endpoints();
    }

    @Override
    public void registerEvents(EventSchemas.Builder schemas) {
        schemas.resource(ClusterFeature.class, "cluster.events.json");
    }

    @Override
    public List<Reconciler> reconcilers() {
        return reconcilers;
    }

    @Override
    public List<Projection> coreProjections() {
        return List.of(new ClusterProjection(), new ServerProjection());
    }
}
