package dev.vt.control.cluster.config;

import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import java.time.Duration;
import java.util.List;

/** After an upgrade, writes the new release's defaults as a revision, so that all servers switch at the same event. Runs on the leader. */
final class DefaultsReconciler implements Reconciler {
    private final ConfigEdits edits;
    private final SystemMutations system;

    DefaultsReconciler(ConfigEdits edits, SystemMutations system) {
        this.edits = edits;
        this.system = system;
    }

    @Override
    public String name() {
        return "config-defaults";
    }

    @Override
    public Duration period() {
        return Duration.ofMinutes(10);
    }

    /** A change of a set key can end a conflict with a new default. */
    @Override
    public boolean wakesOn(String eventType) {
        return eventType.equals("cluster.feature_level_raised") || eventType.startsWith(ConfigEvent.PREFIX);
    }

    @Override
    public ReconcileReport reconcile() {
        return ReconcileReport.of(1, List.of(system.asSystem("config", edits::followDefaults)));
    }
}
