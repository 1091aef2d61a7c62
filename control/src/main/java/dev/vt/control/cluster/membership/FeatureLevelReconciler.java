package dev.vt.control.cluster.membership;

import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;

/**
 * Raises the cluster's feature level, one step at a time, to the highest level that all servers support. It never
 * lowers it. Servers report their level during state comparison; one that has not reported recently is assumed to
 * support only the current level.
 */
final class FeatureLevelReconciler implements Reconciler {
    private final StateReader state;
    private final Clusters clusters;
    private final SystemMutations system;
    private final int supported;
    private final ToIntFunction<String> others;

    /**
     * @param supported the level that this server supports
     * @param others the level that another server last reported, by id; 0 if it does not respond
     */
    FeatureLevelReconciler(
            StateReader state, Clusters clusters, SystemMutations system, int supported, ToIntFunction<String> others) {
        this.others = others;
        this.state = state;
        this.clusters = clusters;
        this.system = system;
        this.supported = supported;
    }

    @Override
    public String name() {
        return "feature-level";
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(10);
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("server.");
    }

    /** Returns the next level if all servers support it. Pure. */
    static OptionalInt next(int current, Collection<Integer> understood) {
        boolean all = !understood.isEmpty() && understood.stream().allMatch(level -> level > current);
        return all ? OptionalInt.of(current + 1) : OptionalInt.empty();
    }

    @Override
    public ReconcileReport reconcile() {
        Cluster cluster = clusters.require();
        int current = cluster.featureLevel();
        List<Integer> understood = state
                .read(handle -> handle.createQuery("SELECT id FROM servers WHERE deleted_at IS NULL ORDER BY id")
                        .mapTo(String.class)
                        .list())
                .stream()
                .map(id -> id.equals(cluster.leaderId()) ? supported : Math.max(current, others.applyAsInt(id)))
                .toList();
        OptionalInt next = next(current, understood);
        if (next.isEmpty()) {
            return ReconcileReport.of(understood.size(), 0);
        }
        SystemMutations.Outcome outcome = system.asSystem("membership", draft -> {
            Cluster fresh = clusters.require();
            draft.expect(Cluster.key(fresh.id()), fresh.row().resourceVersion());
            if (fresh.featureLevel() == current) {
                draft.append(new NewEvent(
                        Cluster.key(fresh.id()),
                        "cluster.feature_level_raised",
                        Owner.NONE,
                        Json.object().put("level", next.getAsInt())));
            }
        });
        return switch (outcome) {
            case SystemMutations.Outcome.Applied applied -> ReconcileReport.of(understood.size(), 1);
            case SystemMutations.Outcome.Unchanged unchanged -> ReconcileReport.of(understood.size(), 0);
            case SystemMutations.Outcome.Refused(var problem) ->
                new ReconcileReport(understood.size(), 0, List.of(problem.code().code()));
        };
    }
}
