package dev.vt.control.server;

import dev.vt.control.cluster.membership.Maintenance;
import dev.vt.control.cluster.store.ControlStore;
import dev.vt.eventlog.Projection;
import dev.vt.eventlog.ProjectionSet;
import dev.vt.eventlog.Verification;
import dev.vt.eventlog.raft.RaftEventLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Implements maintenance operations (snapshot, rebuild, verify) on this server's store. */
public final class StoreMaintenance implements Maintenance {
    private static final Duration DERIVED_VIEW_TIMEOUT = Duration.ofSeconds(30);

    private final ControlStore store;
    private final Supplier<ProjectionSet> projections;
    private final @Nullable Supplier<RaftEventLog> raft;

    /** @param raft null in direct mode */
    public StoreMaintenance(
            ControlStore store, Supplier<ProjectionSet> projections, @Nullable Supplier<RaftEventLog> raft) {
        this.store = store;
        this.projections = projections;
        this.raft = raft;
    }

    @Override
    public OptionalLong snapshot() {
        return raft == null ? OptionalLong.empty() : OptionalLong.of(raft.get().snapshot());
    }

    @Override
    public List<View> views() {
        long head = store.head();
        Map<String, Long> derived = store.store().derivedCheckpoints();
        List<View> out = new ArrayList<>();
        projections.get().core().forEach(p -> out.add(view(p, true, head)));
        projections.get().derived().forEach(p -> out.add(view(p, false, derived.getOrDefault(p.name(), 0L))));
        return out;
    }

    private static View view(Projection projection, boolean core, long lastEventId) {
        List<String> tables = projection.tables().stream()
                .map(Projection.ViewTable::name)
                .sorted()
                .toList();
        return new View(projection.name(), core, projection.codeVersion(), lastEventId, tables);
    }

    @Override
    public void rebuild(String view) {
        store.store().rebuild(view);
    }

    /** First waits for derived views to catch up. One that still lags is not compared. */
    @Override
    public Verification verify() {
        try {
            store.store().awaitDerived(store.head(), DERIVED_VIEW_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return store.store().verify();
    }
}
