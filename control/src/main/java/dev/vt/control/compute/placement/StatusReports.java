package dev.vt.control.compute.placement;

import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.transport.machineapi.Sources;
import dev.vt.scheduler.view.InstanceStatus;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports as they come over the node plane. Thread-safe. */
public final class StatusReports implements Sources.StatusIntake {
    private static final Logger log = LoggerFactory.getLogger(StatusReports.class);

    private final Instances instances;
    private final BooleanSupplier leads;
    private final ServerMetrics metrics;
    private final Clock clock;

    /** @param leads whether this server appends by itself; every server hears every node, and one is enough to write it down */
    public StatusReports(Instances instances, BooleanSupplier leads, ServerMetrics metrics, Clock clock) {
        this.instances = instances;
        this.leads = leads;
        this.metrics = metrics;
        this.clock = clock;
    }

    /**
     * A server that does not lead leaves it to the leader, who has heard it too; told again, it takes it there, because then the
     * node has no link to the leader. It does not judge what its views, which may be behind, do not know.
     */
    @Override
    public Taken report(String nodeId, dev.vt.api.proto.InstanceStatus status, boolean again) {
        InstanceStatus word;
        try {
            word = InstanceStatus.of(status.getStatus());
            if (word == InstanceStatus.ALLOCATED) {
                throw new IllegalArgumentException("no node reports this");
            }
        } catch (IllegalArgumentException e) {
            // Sending it again would not help.
            log.warn("unknown status from a node node={} instance={}", nodeId, status.getInstanceId());
            return Taken.YES;
        }
        InstanceReport report = new InstanceReport(
                status.getInstanceId(),
                word,
                status.getReasonCode(),
                status.getDetail(),
                status.getBootId(),
                status.getRestartCount(),
                status.hasExitCode() ? status.getExitCode() : null,
                reportedAt(status.getReportedAt()));
        boolean leader = leads.getAsBoolean();
        if (!leader && !again) {
            return instances.isKnown(nodeId, report) ? Taken.YES : Taken.LATER;
        }
        // Once: what is ready again after failed probes has the same marks.
        Optional<Instance> booted =
                word == InstanceStatus.READY ? instances.neverReady(status.getInstanceId()) : Optional.empty();
        return switch (instances.report(nodeId, report)) {
            case APPENDED -> {
                if (booted.isPresent()) {
                    phases(nodeId, status).ifPresent(phases -> measure(booted.get(), phases));
                } else if (status.getReasonCode().equals("volume_attach_failed")) {
                    phases(nodeId, status).ifPresent(phases -> measureVolumes(phases, "failed"));
                }
                yield Taken.YES;
            }
            case KNOWN -> Taken.YES;
            case IGNORED -> leader ? Taken.YES : Taken.LATER;
            case REFUSED -> leader ? Taken.FAILED : Taken.LATER;
        };
    }

    private void measure(Instance instance, BootPhases phases) {
        phases.took()
                .forEach((phase, took) ->
                        metrics.time(Families.BOOT_PHASE, took, instance.driver(), phase, phases.start()));
        measureVolumes(phases, "succeeded");
    }

    private void measureVolumes(BootPhases phases, String result) {
        if (phases.volumes() != null) {
            metrics.time(Families.VOLUME_ATTACH, phases.volumes(), result);
        }
    }

    private static Optional<BootPhases> phases(String nodeId, dev.vt.api.proto.InstanceStatus status) {
        if (status.getTimingsJson().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(BootPhases.parse(status.getTimingsJson().toByteArray()));
        } catch (IllegalArgumentException e) {
            log.warn("timings from a node are not readable node={} instance={}", nodeId, status.getInstanceId(), e);
            return Optional.empty();
        }
    }

    private Instant reportedAt(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeException e) {
            return clock.instant();
        }
    }
}
