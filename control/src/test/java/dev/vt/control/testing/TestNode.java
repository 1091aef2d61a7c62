package dev.vt.control.testing;

import com.google.protobuf.ByteString;
import dev.vt.api.node.LogQuery;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.proto.ExecFromNode;
import dev.vt.api.proto.ExecToNode;
import dev.vt.api.proto.FromNode;
import dev.vt.api.proto.InstanceStatus;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.LogsFromNode;
import dev.vt.api.proto.LogsToNode;
import dev.vt.api.proto.OpenExec;
import dev.vt.api.proto.OpenLogs;
import dev.vt.api.proto.RevokeExec;
import dev.vt.api.proto.ToNode;
import dev.vt.api.proto.TransferPiece;
import dev.vt.api.proto.VmStatus;
import dev.vt.api.proto.VolumeStatus;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A fake agent that applies its plan immediately and reports the result. Requests from servers are queued. One virtual
 * thread reads the link.
 */
public final class TestNode implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final TestMember member;
    private final TestStream<FromNode, ToNode> link;
    private final Thread thread;
    private final Map<String, String> reported = new ConcurrentHashMap<>();
    private final Map<String, NodePlan.DesiredState> obeyed = new HashMap<>();
    private final BlockingQueue<OpenExec> execs = new LinkedBlockingQueue<>();
    private final BlockingQueue<OpenLogs> logs = new LinkedBlockingQueue<>();
    private final BlockingQueue<RevokeExec> revokes = new LinkedBlockingQueue<>();
    private final Map<String, String> volumes = new ConcurrentHashMap<>();
    private final Map<String, String> vms = new ConcurrentHashMap<>();
    private final Set<String> operated = ConcurrentHashMap.newKeySet();
    private volatile boolean holding;
    private volatile String started = "ready";
    private volatile @Nullable NodePlan plan;
    private volatile long sequence;
    private volatile long acknowledged;
    private volatile boolean closed;
    private volatile String observed;

    private TestNode(TestMember member) {
        this(member, Map.of(), "{\"phases\":{}}");
    }

    private TestNode(TestMember member, Map<String, String> vms, String observed) {
        this.vms.putAll(vms);
        this.observed = observed;
        this.member = member;
        this.link = member.hello();
        this.thread = Thread.ofVirtual().name("test-node").start(this::run);
    }

    public static TestNode on(TestServer server, String name) {
        return new TestNode(TestMember.enrolled(server, "node", name));
    }

    /** The agent of a machine that has enrolled. */
    public static TestNode of(TestMember member) {
        return new TestNode(member);
    }

    /** Returns the agent of the same machine after a restart. */
    public TestNode restarted() {
        return new TestNode(member);
    }

    /** Returns this agent connected to a server that was restarted. It reports the same, and does not start its VMs again. */
    public TestNode reconnected(TestServer server) {
        return new TestNode(member.reconnected(server), vms, observed);
    }

    public String id() {
        return member.id();
    }

    public TestMember member() {
        return member;
    }

    /** Sets the JSON object that later heartbeats report. */
    public void observes(String json) {
        observed = json;
    }

    private void run() {
        Instant nextHeartbeat = Instant.now();
        while (!closed) {
            ToNode message = link.poll(Duration.ofMillis(200));
            if (message != null) {
                accept(message);
            }
            if (!Instant.now().isBefore(nextHeartbeat) && link.isOpen()) {
                link.send(TestMember.heartbeat(observed));
                nextHeartbeat = Instant.now().plusSeconds(2);
            }
        }
    }

    private void accept(ToNode message) {
        switch (message.getMessageCase()) {
            case PLAN -> obey(Json.read(message.getPlan().getPlanJson().toByteArray(), NodePlan.class));
            case STATUS_ACK -> acknowledged = message.getStatusAck().getSequence();
            case OPEN_EXEC -> execs.add(message.getOpenExec());
            case OPEN_LOGS -> logs.add(message.getOpenLogs());
            case REVOKE_EXEC -> revokes.add(message.getRevokeExec());
            case PING, MEMBERSHIP, REQUEST_HOLDINGS, OPEN_TRANSFER, TRUSTED_AUTHORITIES, MESSAGE_NOT_SET -> {}
        }
    }

    private void obey(NodePlan newest) {
        Map<String, NodePlan.DesiredState> wanted = new HashMap<>();
        newest.instances().forEach(instance -> wanted.put(instance.instanceId(), instance.desiredState()));
        // Like an agent, refuse a mass stop that is not confirmed.
        long stops = running().stream()
                .filter(id -> wanted.get(id) != NodePlan.DesiredState.RUNNING)
                .count();
        if (!newest.confirmMassStop()
                && stops > NodePlan.MAX_UNCONFIRMED_STOPS
                && stops * 2 > running().size()) {
            return;
        }
        plan = newest;
        newest.volumes().forEach(this::obey);
        newest.vms().forEach(this::obey);
        // Act once per desired state: a plan is also sent when other instances change, and must not undo what a test
        // has reported since.
        wanted.forEach((id, state) -> {
            if (obeyed.put(id, state) != state) {
                report(id, state == NodePlan.DesiredState.RUNNING ? started : "stopped");
            }
        });
        // An instance that is absent from the plan is drained and stopped.
        reported.forEach((id, status) -> {
            if (!wanted.containsKey(id)) {
                report(id, "stopped");
            }
        });
    }

    /** Creates and deletes volumes. A volume that is being restored is left to its restore job. */
    private void obey(PlannedVolume volume) {
        switch (volume.desired()) {
            case CREATE ->
                volumes.computeIfAbsent(volume.volumeId(), id -> {
                    reportVolume(id, "available", "");
                    return "available";
                });
            case DELETED -> {
                // A restarted agent finds nothing to delete, and reports the volume as deleted.
                if (!"deleted".equals(volumes.put(volume.volumeId(), "deleted"))) {
                    reportVolume(volume.volumeId(), "deleted", "");
                }
            }
            case PRESENT, RESTORE -> {}
        }
    }

    /** Acts once per desired state, as for instances. */
    private void obey(PlannedVm vm) {
        String wish = vm.runEpoch() + " " + vm.desiredState();
        if (!wish.equals(vms.put(vm.vmId(), wish))) {
            reportVm(vm.vmId(), vm.runEpoch(), vm.desiredState().name().toLowerCase(Locale.ROOT), "");
        }
        PlannedVm.Operation operation = vm.operation();
        if (operation != null && !holding && operated.add(operation.operationId())) {
            reportJob(JobStatus.newBuilder()
                    .setJobId(operation.operationId())
                    .setStatus("succeeded")
                    .setConsistency("application")
                    .setSizeBytes(1 << 20));
        }
    }

    /** Sets the status that new instances report, instead of {@code ready}. */
    public void startsInstancesAs(String status) {
        started = status;
    }

    /** Sets whether operations on VM disks stay pending. Setting false completes the pending ones. */
    public void holdsOperations(boolean holds) {
        holding = holds;
        NodePlan newest = plan;
        if (!holds && newest != null) {
            newest.vms().forEach(this::obey);
        }
    }

    /** Reports the status of a VM. */
    public synchronized void reportVm(String vmId, int runEpoch, String status, String reason) {
        link.send(FromNode.newBuilder()
                .setVmStatus(VmStatus.newBuilder()
                        .setSequence(++sequence)
                        .setVmId(vmId)
                        .setRunEpoch(runEpoch)
                        .setStatus(status)
                        .setReasonCode(reason)
                        .setReportedAt(Instant.now().toString()))
                .build());
    }

    /** Reports the status of a volume. */
    public synchronized void reportVolume(String volumeId, String status, String reason) {
        link.send(FromNode.newBuilder()
                .setVolumeStatus(VolumeStatus.newBuilder()
                        .setSequence(++sequence)
                        .setVolumeId(volumeId)
                        .setStatus(status)
                        .setReasonCode(reason)
                        .setReportedAt(Instant.now().toString()))
                .build());
    }

    /** Reports the status of a job. */
    public synchronized void reportJob(JobStatus.Builder status) {
        link.send(FromNode.newBuilder()
                .setJobStatus(status.setSequence(++sequence)
                        .setReportedAt(Instant.now().toString()))
                .build());
    }

    /** Completes the snapshot of the next volume backup, and reports the result of the backup. */
    public void finishBackup(String status, String reason) {
        finish(
                VolumeJob.Kind.SNAPSHOT,
                JobStatus.newBuilder().setStatus("succeeded").setConsistency("crash"));
        finish(
                VolumeJob.Kind.BACKUP,
                JobStatus.newBuilder().setStatus(status).setReasonCode(reason).setPlaintextSha256("a".repeat(64)));
    }

    private void finish(VolumeJob.Kind kind, JobStatus.Builder result) {
        Supplier<Optional<VolumeJob>> job = () -> Optional.ofNullable(plan)
                .flatMap(newest -> newest.jobs().stream()
                        .filter(each -> each.kind() == kind)
                        .findFirst());
        await("a planned " + kind, () -> job.get().isPresent());
        reportJob(result.setJobId(job.get().orElseThrow().jobId()).setSizeBytes(1L << 30));
        await("the end of the " + kind, () -> job.get().isEmpty());
    }

    /** Reports a status, once per transition. */
    public void report(String instanceId, String status) {
        report(instanceId, status, "");
    }

    public synchronized void report(String instanceId, String status, String reason) {
        if (status.equals(reported.put(instanceId, status))) {
            return;
        }
        link.send(FromNode.newBuilder()
                .setInstanceStatus(InstanceStatus.newBuilder()
                        .setSequence(++sequence)
                        .setInstanceId(instanceId)
                        .setStatus(status)
                        .setReasonCode(reason)
                        .setBootId("boot_1")
                        .setTimingsJson(ByteString.copyFromUtf8(
                                "{\"image\":250,\"rootfs\":750,\"volumes\":875,\"restored\":900}"))
                        .setReportedAt(Instant.now().toString()))
                .build());
    }

    public @Nullable NodePlan plan() {
        return plan;
    }

    /** Returns the ids of the instances that should run according to the latest plan. */
    public List<String> running() {
        NodePlan newest = plan;
        return newest == null
                ? List.of()
                : newest.instances().stream()
                        .filter(instance -> instance.desiredState() == NodePlan.DesiredState.RUNNING)
                        .map(NodePlan.Assignment::instanceId)
                        .toList();
    }

    /** Whether the server has acknowledged all reports as durable. */
    public boolean acknowledgedAll() {
        return acknowledged == sequence;
    }

    /** The next exec session that the server asks for. */
    public OpenExec nextExec() {
        return next(execs);
    }

    /** Waits briefly for an exec session. */
    public Optional<OpenExec> pollExec() {
        try {
            return Optional.ofNullable(execs.poll(100, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    public OpenLogs nextLogs() {
        return next(logs);
    }

    public RevokeExec nextRevoke() {
        return next(revokes);
    }

    public static LogQuery query(OpenLogs asked) {
        return Json.read(asked.getQueryJson().toByteArray(), LogQuery.class);
    }

    /** Opens the stream of an exec session. */
    public TestStream<ExecFromNode, ExecToNode> dialExec(String execId) {
        TestStream<ExecFromNode, ExecToNode> stream =
                TestStream.open(responses -> member.nodeStreams().exec(responses));
        stream.send(ExecFromNode.newBuilder().setExecId(execId).build());
        return stream;
    }

    public static ExecFromNode frame(int type, byte[] payload) {
        byte[] frame = new byte[payload.length + 1];
        frame[0] = (byte) type;
        System.arraycopy(payload, 0, frame, 1, payload.length);
        return ExecFromNode.newBuilder().setFrame(ByteString.copyFrom(frame)).build();
    }

    /** Opens the stream of a migration. */
    public TestStream<TransferPiece, TransferPiece> dialTransfer(String operationId) {
        TestStream<TransferPiece, TransferPiece> stream =
                TestStream.open(responses -> member.nodeStreams().transfer(responses));
        stream.send(TransferPiece.newBuilder().setOperationId(operationId).build());
        return stream;
    }

    /** Opens the stream of a log query. */
    public TestStream<LogsFromNode, LogsToNode> dialLogs(String queryId) {
        TestStream<LogsFromNode, LogsToNode> stream =
                TestStream.open(responses -> member.nodeStreams().logs(responses));
        stream.send(LogsFromNode.newBuilder().setQueryId(queryId).build());
        return stream;
    }

    private static <T> T next(BlockingQueue<T> queue) {
        try {
            T item = queue.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            if (item == null) {
                throw new AssertionError("the server sent no request");
            }
            return item;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted", e);
        }
    }

    /** Waits for a condition of the server or of a node. */
    public static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("timed out waiting until: " + what);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(20);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError("interrupted", e);
            }
        }
    }

    /** Closes the stream, as a stopping agent does. The node stays enrolled. */
    public void disconnect() {
        closed = true;
        if (link.isOpen()) {
            link.finish();
        }
        try {
            thread.join(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        disconnect();
        member.close();
    }
}
