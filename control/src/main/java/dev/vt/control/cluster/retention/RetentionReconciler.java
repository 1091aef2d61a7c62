package dev.vt.control.cluster.retention;

import dev.vt.control.cluster.config.section.RetentionSection;
import dev.vt.control.cluster.metadata.Cluster;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.framework.resource.History;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.ServerContext;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Selects the expired rows of each history and appends the events that remove them. Runs on its reconciler thread only. */
final class RetentionReconciler implements Reconciler {
    private static final Logger log = LoggerFactory.getLogger(RetentionReconciler.class);
    private static final Duration PERIOD = Duration.ofHours(1);
    /** Per history and run. A larger backlog is removed over several runs. */
    private static final int MAX_ROWS = 50 * RetentionEvent.MAX_IDS;

    private final ServerContext context;
    private final Clusters clusters;
    private final Supplier<RetentionSection> config;
    private final List<History> histories;

    RetentionReconciler(
            ServerContext context, Clusters clusters, Supplier<RetentionSection> config, List<History> histories) {
        this.context = context;
        this.clusters = clusters;
        this.config = config;
        this.histories = List.copyOf(histories);
    }

    @Override
    public String name() {
        return "retention";
    }

    @Override
    public Duration period() {
        return PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("config.");
    }

    @Override
    public ReconcileReport reconcile() {
        Cluster cluster = clusters.require();
        if (cluster.featureLevel() < RetentionEvent.FEATURE_LEVEL) {
            return ReconcileReport.NOTHING;
        }
        AggregateKey key = new AggregateKey("retention", cluster.id());
        RetentionSection retention = config.get();
        List<SystemMutations.Outcome> outcomes = new ArrayList<>();
        int examined = 0;
        for (History history : histories) {
            List<String> ids = expired(history, RetentionTime.now(context).minus(retained(history.kind(), retention)));
            examined += ids.size();
            for (int from = 0; from < ids.size(); from += RetentionEvent.MAX_IDS) {
                outcomes.add(remove(
                        key, history.kind(), ids.subList(from, Math.min(ids.size(), from + RetentionEvent.MAX_IDS))));
            }
        }
        return ReconcileReport.of(examined, outcomes);
    }

    private static Duration retained(History.Kind kind, RetentionSection retention) {
        return kind == History.Kind.TOKENS || kind == History.Kind.ENROLLMENT_TOKENS
                ? retention.credentials()
                : retention.history();
    }

    private List<String> expired(History history, Instant before) {
        return context.state()
                .read(handle -> handle.createQuery(history.expired() + " ORDER BY id LIMIT :limit")
                        .bind("before", before.atOffset(ZoneOffset.UTC))
                        .bind("limit", MAX_ROWS)
                        .mapTo(String.class)
                        .list());
    }

    private SystemMutations.Outcome remove(AggregateKey key, History.Kind kind, List<String> ids) {
        RetentionEvent event = new RetentionEvent.Applied(kind, ids);
        SystemMutations.Outcome outcome = context.system()
                .asSystem(name(), draft -> draft.append(RetentionEvent.CODEC.encode(key, Owner.NONE, event)));
        if (outcome instanceof SystemMutations.Outcome.Applied) {
            log.info("removed expired records kind={} count={}", kind, ids.size());
        }
        return outcome;
    }
}
