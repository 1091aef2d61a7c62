package dev.vt.control.fleet.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.control.cluster.config.ConfigEdits;
import dev.vt.control.cluster.config.ConfigEdits.Edit;
import dev.vt.control.cluster.config.section.KernelSection;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.kernel.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rolls the cluster's kernel bundle back to the fallback when nodes report too many boot failures (ADR 160). Runs on
 * its reconciler thread only.
 */
public final class KernelRollback implements Feature, Reconciler {
    private static final Logger log = LoggerFactory.getLogger(KernelRollback.class);

    private final ConfigEdits config;
    private final Heartbeats heartbeats;
    private final SystemMutations system;

    public KernelRollback(ConfigEdits config, Heartbeats heartbeats, SystemMutations system) {
        this.config = config;
        this.heartbeats = heartbeats;
        this.system = system;
    }

    @Override
    public String name() {
        return "kernel-rollback";
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(this);
    }

    @Override
    public Duration period() {
        return Duration.ofSeconds(5);
    }

    @Override
    public ReconcileReport reconcile() {
        List<JsonNode> reported = heartbeats.responsiveNodes().stream()
                .flatMap(node -> heartbeats.last(node).stream())
                .map(last -> last.observed().path("kernel"))
                .toList();
        return switch (system.asSystem("kernel", draft -> config.edit(draft, now -> plan(now.kernel(), reported)))) {
            case SystemMutations.Outcome.Applied(long eventId) -> {
                log.error("kernel bundle rolled back after boot failures event={}", eventId);
                yield new ReconcileReport(reported.size(), 1, List.of());
            }
            case SystemMutations.Outcome.Unchanged() -> new ReconcileReport(reported.size(), 0, List.of());
            case SystemMutations.Outcome.Refused(Problem problem) ->
                new ReconcileReport(reported.size(), 0, List.of(problem.code().code()));
        };
    }

    /** Pure. Leaves the fallback unchanged, so that the setting cannot oscillate. */
    static Optional<Edit> plan(KernelSection kernel, List<JsonNode> reported) {
        List<JsonNode> ofDefault = reported.stream()
                .filter(node -> node.path("wanted").asText().equals(kernel.bundle()))
                .toList();
        long boots = sum(ofDefault, "boots");
        long failed = sum(ofDefault, "failed_boots");
        if (kernel.bundle().equals(kernel.fallback())
                || boots < kernel.rollbackBoots()
                || failed * 100 < boots * kernel.rollbackPercent()) {
            return Optional.empty();
        }
        return Optional.of(new Edit(
                "kernel",
                "bundle",
                kernel.fallback(),
                failed + " of " + boots + " boots of " + kernel.bundle() + " failed"));
    }

    private static long sum(List<JsonNode> reported, String name) {
        return reported.stream()
                .mapToLong(node -> Math.max(0, node.path(name).asInt()))
                .sum();
    }
}
