package dev.vt.control.compute.instance.report;

import dev.vt.control.compute.instance.Instance;
import dev.vt.control.compute.instance.InstanceReport;
import dev.vt.telemetry.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Builds the spans of an instance in the trace of its deploy. Pure. */
final class InstanceSpans {
    private InstanceSpans() {}

    /**
     * Returns a span from the allocation to the first readiness, and one for each boot phase. The phases are counted
     * back from {@code now}, so that the node's clock does not matter.
     */
    static List<Span> ready(String deployId, Instance instance, Map<String, Duration> phases, Instant now) {
        Span whole = whole(deployId, instance, "ready", now);
        List<Span> spans = new ArrayList<>(List.of(whole));
        Instant end = now;
        for (String phase : BootPhases.MARKS.reversed()) {
            Duration took = phases.get(phase);
            if (took != null) {
                spans.add(Span.child(whole.id(), phase, "boot " + phase, end.minus(took), end));
                end = end.minus(took);
            }
        }
        return spans;
    }

    /** Returns the span of an instance that failed before it was ever ready. */
    static Span failed(String deployId, Instance instance, InstanceReport report, Instant now) {
        String reason = Objects.requireNonNullElse(report.reasonCode(), "");
        return whole(deployId, instance, "failed/" + report.bootId(), now).failed(reason.isEmpty() ? "failed" : reason);
    }

    private static Span whole(String deployId, Instance instance, String outcome, Instant now) {
        String id = instance.row().id();
        return Span.child(
                        Span.Id.root(deployId),
                        id + "/" + outcome,
                        "start instance",
                        instance.row().createdAt(),
                        now)
                .with("vt.instance.id", id)
                .with("vt.process", instance.processType())
                .with("vt.node.id", instance.nodeId())
                .with("vt.driver", instance.driver());
    }
}
