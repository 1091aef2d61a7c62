package dev.vt.control.compute.instance.report;

import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.compute.instance.DeployLookup;
import dev.vt.control.compute.instance.Instance;
import dev.vt.control.compute.instance.InstanceReport;
import dev.vt.control.compute.instance.Instances;
import dev.vt.control.transport.machineapi.Sources;
import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.telemetry.Telemetry;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives the instance status reports that nodes send over gRPC. Thread-safe. */
public final class StatusReports implements Sources.StatusIntake {
    private static final Logger log = LoggerFactory.getLogger(StatusReports.class);

    private final Instances instances;
    private final DeployLookup deploys;
    private final BooleanSupplier leads;
    private final ServerMetrics metrics;
    private final Telemetry telemetry;
    private final Clock clock;

    /**
     * @param leads whether this server is the leader; every server receives every node's reports, and only one needs to
     *     store them
     */
    public StatusReports(
            Instances instances,
            DeployLookup deploys,
            BooleanSupplier leads,
            ServerMetrics metrics,
            Telemetry telemetry,
            Clock clock) {
        this.instances = instances;
        this.deploys = deploys;
        this.leads = leads;
        this.metrics = metrics;
        this.telemetry = telemetry;
        this.clock = clock;
    }

    /**
     * A follower leaves a first report to the leader, which received it too. It forwards a repeated report, because the
     * node then has no link to the leader. A follower never discards a report for an unknown instance, because its
     * views may lag.
     */
    @Override
    public Taken report(String nodeId, dev.vt.api.proto.InstanceStatus status, boolean again) {
        InstanceStatus word;
        try {
            word = InstanceStatus.of(status.getStatus());
            if (word == InstanceStatus.ALLOCATED) {
                throw new IllegalArgumentException("nodes never report the status allocated");
            }
        } catch (IllegalArgumentException e) {
            // Acknowledge it: resending would not help.
            log.warn("node reported an unknown instance status node={} instance={}", nodeId, status.getInstanceId());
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
        // Measure a boot only once: an instance that recovers from failed probes reports the same timings.
        Optional<Instance> starting = word == InstanceStatus.READY || word == InstanceStatus.FAILED
                ? instances.neverReady(status.getInstanceId())
                : Optional.empty();
        // Read before the append, which can complete the deploy. Later instances are not part of its trace.
        Optional<String> tracedDeploy = telemetry.isTracing()
                ? starting.flatMap(instance -> instances.openDeployOf(instance, deploys))
                : Optional.empty();
        return switch (instances.report(nodeId, report)) {
            case APPENDED -> {
                Optional<BootPhases> phases = phases(nodeId, status);
                if (starting.isPresent() && word == InstanceStatus.READY) {
                    phases.ifPresent(each -> measure(starting.get(), each));
                } else if (status.getReasonCode().equals("volume_attach_failed")) {
                    phases.ifPresent(each -> measureVolumes(each, "failed"));
                }
                tracedDeploy.ifPresent(deployId -> trace(deployId, starting.orElseThrow(), report, phases));
                yield Taken.YES;
            }
            case KNOWN -> Taken.YES;
            case IGNORED -> leader ? Taken.YES : Taken.LATER;
            case REFUSED -> leader ? Taken.FAILED : Taken.LATER;
        };
    }

    private void trace(String deployId, Instance instance, InstanceReport report, Optional<BootPhases> phases) {
        if (report.status() == InstanceStatus.READY) {
            Map<String, Duration> took = phases.map(BootPhases::took).orElse(Map.of());
            InstanceSpans.ready(deployId, instance, took, clock.instant()).forEach(telemetry::record);
        } else {
            telemetry.record(InstanceSpans.failed(deployId, instance, report, clock.instant()));
        }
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
            log.warn(
                    "cannot parse the boot timings from a node node={} instance={}", nodeId, status.getInstanceId(), e);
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
