package dev.vt.agent.link;

import com.google.protobuf.ByteString;
import dev.vt.agent.diskjob.JobReport;
import dev.vt.agent.instance.InstanceReport;
import dev.vt.agent.instance.NodeServices;
import dev.vt.agent.instance.ReportedStatus;
import dev.vt.agent.vm.VmOutbox;
import dev.vt.agent.vm.VmReport;
import dev.vt.agent.volume.VolumeReport;
import dev.vt.agent.volume.VolumeServices;
import dev.vt.api.proto.FromNode;
import dev.vt.api.proto.InstanceStatus;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.VmStatus;
import dev.vt.api.proto.VolumeStatus;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;

/**
 * Holds the newest unacknowledged status of each instance, VM, volume and job, in one sequence. Each link sends them
 * when it connects and as they arrive. Thread-safe; callbacks run outside the lock.
 */
public final class StatusOutbox implements NodeServices.Outbox, VolumeServices.Outbox, VmOutbox {
    private final Map<String, Entry> waiting = new HashMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private long sequence;

    private record Entry(long sequence, String object, FromNode message, Runnable onAcknowledged) {}

    /** A status that is ready to send. */
    record Waiting(long sequence, FromNode message) {}

    @Override
    public void report(InstanceReport report, Runnable onAcknowledged) {
        report(report.instanceId(), number -> toWire(number, report), onAcknowledged);
    }

    @Override
    public void report(VolumeReport report, Runnable onAcknowledged) {
        report(report.volumeId(), number -> toWire(number, report), onAcknowledged);
    }

    @Override
    public void report(JobReport report, Runnable onAcknowledged) {
        report(report.jobId(), number -> toWire(number, report), onAcknowledged);
    }

    @Override
    public void report(VmReport report, Runnable onAcknowledged) {
        report(report.vmId(), number -> toWire(number, report), onAcknowledged);
    }

    /** @param object the object's id; prefixes make ids unique across kinds */
    private void report(String object, LongFunction<FromNode> toWire, Runnable onAcknowledged) {
        synchronized (this) {
            sequence++;
            waiting.put(object, new Entry(sequence, object, toWire.apply(sequence), onAcknowledged));
        }
        listeners.forEach(Runnable::run);
    }

    /** Registers a listener that runs on the reporter's thread after each report. It must not block. */
    void onReport(Runnable listener) {
        listeners.add(listener);
    }

    void removeListener(Runnable listener) {
        listeners.remove(listener);
    }

    /** Returns the pending statuses after this sequence number, oldest first. */
    synchronized List<Waiting> after(long last) {
        List<Entry> entries = new ArrayList<>(waiting.values());
        entries.removeIf(entry -> entry.sequence() <= last);
        entries.sort(Comparator.comparingLong(Entry::sequence));
        return entries.stream()
                .map(entry -> new Waiting(entry.sequence(), entry.message()))
                .toList();
    }

    /**
     * Removes an acknowledged status. An unknown sequence number is ignored, because a newer status has replaced it.
     */
    void acknowledge(long acknowledged) {
        Runnable callback = null;
        synchronized (this) {
            for (Entry entry : waiting.values()) {
                if (entry.sequence() == acknowledged) {
                    callback = entry.onAcknowledged();
                    waiting.remove(entry.object());
                    break;
                }
            }
        }
        if (callback != null) {
            callback.run();
        }
    }

    public synchronized int size() {
        return waiting.size();
    }

    private static FromNode toWire(long sequence, InstanceReport report) {
        ReportedStatus status = report.status();
        InstanceStatus.Builder wire = InstanceStatus.newBuilder()
                .setSequence(sequence)
                .setInstanceId(report.instanceId())
                .setStatus(status.status())
                .setReasonCode(status.reason())
                .setDetail(status.detail())
                .setBootId(status.bootId())
                .setRestartCount(status.restartCount())
                .setReportedAt(report.reportedAt().toString())
                .setTimingsJson(ByteString.copyFrom(Json.bytes(report.timings())));
        Integer exitCode = status.exitCode();
        if (exitCode != null) {
            wire.setExitCode(exitCode);
        }
        return FromNode.newBuilder().setInstanceStatus(wire).build();
    }

    private static FromNode toWire(long sequence, VmReport report) {
        VmStatus.Builder wire = VmStatus.newBuilder()
                .setSequence(sequence)
                .setVmId(report.vmId())
                .setRunEpoch(report.runEpoch())
                .setStatus(report.status())
                .setReasonCode(report.reason())
                .setDetail(report.detail())
                .setReportedAt(Instant.now().toString());
        Integer exitCode = report.exitCode();
        if (exitCode != null) {
            wire.setExitCode(exitCode);
        }
        return FromNode.newBuilder().setVmStatus(wire).build();
    }

    private static FromNode toWire(long sequence, VolumeReport report) {
        return FromNode.newBuilder()
                .setVolumeStatus(VolumeStatus.newBuilder()
                        .setSequence(sequence)
                        .setVolumeId(report.volumeId())
                        .setStatus(report.status())
                        .setReasonCode(report.reason())
                        .setDetail(report.detail())
                        .setSizeBytes(report.sizeBytes())
                        .setReportedAt(report.reportedAt().toString()))
                .build();
    }

    private static FromNode toWire(long sequence, JobReport report) {
        return FromNode.newBuilder()
                .setJobStatus(JobStatus.newBuilder()
                        .setSequence(sequence)
                        .setJobId(report.jobId())
                        .setStatus(report.status())
                        .setReasonCode(report.end().reason())
                        .setDetail(report.end().detail())
                        .setConsistency(report.end().consistency())
                        .setSizeBytes(report.end().sizeBytes())
                        .setStoredBytes(report.end().storedBytes())
                        .setPlaintextSha256(report.end().plaintextSha256())
                        .setPauseMs(Objects.requireNonNullElse(report.end().pauseMs(), 0L))
                        .setReportedAt(report.reportedAt().toString()))
                .build();
    }
}
