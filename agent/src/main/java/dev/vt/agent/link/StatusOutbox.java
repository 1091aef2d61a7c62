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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;

/**
 * Holds the newest unacknowledged status of each instance, VM, volume and job, in one sequence. Each link sends them
 * when it connects and as they arrive. Thread-safe; callbacks run outside the lock.
 *
 * <p>Any server stores a status that it gets twice, so a slow one can store it over a newer status. Its acknowledgement
 * reveals that, and the newer status is then sent again.
 */
public final class StatusOutbox implements NodeServices.Outbox, VolumeServices.Outbox, VmOutbox {
    private static final int MAX_REPEATED = 4096;

    private final Map<String, Entry> waiting = new HashMap<>();
    /** The statuses that were sent twice on one link, by sequence number. */
    private final NavigableMap<Long, Entry> repeated = new TreeMap<>();
    /** The newest status of each object in {@link #repeated}. */
    private final Map<String, Entry> newest = new HashMap<>();

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private long sequence;

    private record Entry(
            long sequence, String object, LongFunction<FromNode> status, FromNode message, Runnable onAcknowledged) {}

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
        enqueue(object, toWire, onAcknowledged);
        listeners.forEach(Runnable::run);
    }

    private synchronized void enqueue(String object, LongFunction<FromNode> status, Runnable onAcknowledged) {
        sequence++;
        Entry entry = new Entry(sequence, object, status, status.apply(sequence), onAcknowledged);
        waiting.put(object, entry);
        newest.replace(object, entry);
    }

    /** Registers a listener that runs on the reporter's thread after each report. It must not block. */
    void onReport(Runnable listener) {
        listeners.add(listener);
    }

    void removeListener(Runnable listener) {
        listeners.remove(listener);
    }

    /** Returns the pending statuses, oldest first. */
    synchronized List<Waiting> pending() {
        return waiting.values().stream()
                .sorted(Comparator.comparingLong(Entry::sequence))
                .map(entry -> new Waiting(entry.sequence(), entry.message()))
                .toList();
    }

    /** Records that a link is about to send a status again. Returns false if it is no longer pending. */
    synchronized boolean repeat(long number) {
        Optional<Entry> found = find(number);
        found.ifPresent(entry -> {
            repeated.put(number, entry);
            newest.put(entry.object(), entry);
        });
        if (repeated.size() > MAX_REPEATED) {
            String object = repeated.pollFirstEntry().getValue().object();
            if (repeated.values().stream().noneMatch(entry -> entry.object().equals(object))) {
                newest.remove(object);
            }
        }
        return found.isPresent();
    }

    /** Removes an acknowledged status. If a newer one has replaced it, that one stays or is sent again. */
    void acknowledge(long number) {
        Optional<Entry> acknowledged;
        boolean overwritten;
        synchronized (this) {
            acknowledged = find(number);
            acknowledged.ifPresent(entry -> waiting.remove(entry.object()));
            overwritten = enqueueAgainIfOutdated(number);
        }
        acknowledged.ifPresent(entry -> entry.onAcknowledged().run());
        if (overwritten) {
            listeners.forEach(Runnable::run);
        }
    }

    private boolean enqueueAgainIfOutdated(long acknowledged) {
        Entry stored = repeated.get(acknowledged);
        Entry current = stored == null ? null : newest.get(stored.object());
        if (stored == null || current == null || current.status().equals(stored.status())) {
            return false;
        }
        enqueue(
                current.object(),
                current.status(),
                waiting.containsKey(current.object()) ? current.onAcknowledged() : () -> {});
        return true;
    }

    private Optional<Entry> find(long number) {
        return waiting.values().stream()
                .filter(entry -> entry.sequence() == number)
                .findFirst();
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
