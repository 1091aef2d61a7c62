package dev.vt.agent.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.vt.api.node.NodeHoldings;
import dev.vt.api.node.NodePlan;
import dev.vt.api.proto.ExecFromNode;
import dev.vt.api.proto.ExecToNode;
import dev.vt.api.proto.FetchSecretsRequest;
import dev.vt.api.proto.FetchSecretsResponse;
import dev.vt.api.proto.FromNode;
import dev.vt.api.proto.Heartbeat;
import dev.vt.api.proto.InstanceStatus;
import dev.vt.api.proto.JobCredentialsRequest;
import dev.vt.api.proto.JobCredentialsResponse;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.LogsFromNode;
import dev.vt.api.proto.LogsToNode;
import dev.vt.api.proto.NodeHello;
import dev.vt.api.proto.NodePlaneGrpc;
import dev.vt.api.proto.Plan;
import dev.vt.api.proto.PlanResult;
import dev.vt.api.proto.RegistryCredentialsRequest;
import dev.vt.api.proto.RegistryCredentialsResponse;
import dev.vt.api.proto.RenewLeaseRequest;
import dev.vt.api.proto.RenewLeaseResponse;
import dev.vt.api.proto.StatusAck;
import dev.vt.api.proto.ToNode;
import dev.vt.api.proto.TransferPiece;
import dev.vt.api.proto.VmStatus;
import dev.vt.api.proto.VolumeStatus;
import dev.vt.identity.ServerAddress;
import dev.vt.kernel.Json;
import dev.vt.kernel.lease.LeaseJson;
import dev.vt.kernel.lease.LeaseReply;
import dev.vt.kernel.lease.LeaseRequest;
import dev.vt.kernel.lease.LeaseTerms;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory server for the node API, on a free loopback port without TLS. Records what agents send and sends what
 * tests ask it to.
 */
public final class FakeServer implements AutoCloseable {
    private final Service service = new Service();
    private Server server;
    private final int port;

    public final List<NodeHello> hellos = new CopyOnWriteArrayList<>();
    public final List<Heartbeat> heartbeats = new CopyOnWriteArrayList<>();
    public final List<NodeHoldings> holdings = new CopyOnWriteArrayList<>();
    public final List<InstanceStatus> statuses = new CopyOnWriteArrayList<>();
    public final List<VolumeStatus> volumes = new CopyOnWriteArrayList<>();
    public final List<VmStatus> vms = new CopyOnWriteArrayList<>();
    public final List<JobStatus> jobs = new CopyOnWriteArrayList<>();
    /** The key and store for every job; if null, the call fails as unavailable. */
    public volatile JobCredentialsResponse jobCredentials;
    /** The number of upcoming credential requests that fail as if the server were down. */
    public final AtomicInteger jobCredentialsLost = new AtomicInteger();

    public final List<LeaseRequest> leaseRequests = new CopyOnWriteArrayList<>();

    /** The terms under which leases are granted; null to grant none. */
    public volatile @Nullable LeaseTerms leaseGrant;

    public final List<PlanResult> planResults = new CopyOnWriteArrayList<>();
    public final Map<String, byte[]> secrets = new ConcurrentHashMap<>();
    public final List<FetchSecretsRequest> secretFetches = new CopyOnWriteArrayList<>();
    public final Map<String, ExecCall> execs = new ConcurrentHashMap<>();
    public final Map<String, LogCall> logs = new ConcurrentHashMap<>();
    /** Bearer token for pulls; empty: anonymous over TLS. */
    public volatile String pullToken = "";

    public volatile boolean acknowledging = true;
    /** May be shared by two servers with one node each. */
    public volatile TransferRelay relay = new TransferRelay();

    public FakeServer() throws IOException {
        server = build(0).start();
        port = server.getPort();
    }

    private Server build(int on) {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), on))
                .executor(Executors.newVirtualThreadPerTaskExecutor())
                .addService(service)
                .build();
    }

    public ServerAddress address() {
        return new ServerAddress("127.0.0.1", port);
    }

    public static ManagedChannel dial(ServerAddress address) {
        return NettyChannelBuilder.forAddress(address.host(), address.port())
                .usePlaintext()
                .executor(Executors.newVirtualThreadPerTaskExecutor())
                .build();
    }

    /** Stops abruptly, like a killed server. */
    public void stop() throws InterruptedException {
        server.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        service.link = null;
    }

    public void restart() throws IOException {
        server = build(port).start();
    }

    public void send(NodePlan plan) {
        sendPlan(Json.bytes(plan));
    }

    public void sendPlan(byte[] json) {
        send(ToNode.newBuilder()
                .setPlan(Plan.newBuilder().setPlanJson(ByteString.copyFrom(json)))
                .build());
    }

    public void send(ToNode message) {
        StreamObserver<ToNode> link =
                Await.value("an agent's link", Duration.ofSeconds(20), () -> Optional.ofNullable(service.link));
        synchronized (link) {
            link.onNext(message);
        }
    }

    /** Waits until an instance's newest status is this one. */
    public InstanceStatus awaitStatus(String instanceId, String status) {
        return awaitStatus(instanceId, status, Duration.ofSeconds(20));
    }

    public InstanceStatus awaitStatus(String instanceId, String status, Duration patience) {
        return Await.value(
                instanceId + " " + status + ", got "
                        + statuses.stream()
                                .map(s -> s.getStatus() + "/" + s.getReasonCode() + "/" + s.getDetail())
                                .toList(),
                patience,
                () -> newest(instanceId).filter(s -> s.getStatus().equals(status)));
    }

    /** Waits until the newest status of a volume is this one. */
    public VolumeStatus awaitVolume(String volumeId, String status, Duration patience) {
        return Await.value(
                volumeId + " " + status,
                patience,
                () -> volumes.stream()
                        .filter(s -> s.getVolumeId().equals(volumeId))
                        .reduce((a, b) -> b)
                        .filter(s -> s.getStatus().equals(status)));
    }

    /** Waits until a VM's newest status is this one, for this run. */
    public VmStatus awaitVm(String vmId, int runEpoch, String status, Duration patience) {
        return Await.value(
                vmId + " " + status + ", got " + vmHistory(vmId),
                patience,
                () -> vms.stream()
                        .filter(s -> s.getVmId().equals(vmId))
                        .reduce((a, b) -> b)
                        .filter(s ->
                                s.getRunEpoch() == runEpoch && s.getStatus().equals(status)));
    }

    /** Returns each status with its run epoch, such as {@code running@1}. */
    public List<String> vmHistory(String vmId) {
        return vms.stream()
                .distinct()
                .filter(s -> s.getVmId().equals(vmId))
                .map(s -> s.getStatus() + "@" + s.getRunEpoch()
                        + (s.getReasonCode().isEmpty() ? "" : "/" + s.getReasonCode()))
                .toList();
    }

    /** Waits for a job to finish. */
    public JobStatus awaitJob(String jobId, Duration patience) {
        return Await.value(
                "end of " + jobId,
                patience,
                () -> jobs.stream()
                        .filter(s ->
                                s.getJobId().equals(jobId) && !s.getStatus().equals("running"))
                        .reduce((a, b) -> b));
    }

    /** A report that the agent resent, with the same sequence number and time, is listed once. */
    public List<String> volumeHistory(String volumeId) {
        return volumes.stream()
                .distinct()
                .filter(s -> s.getVolumeId().equals(volumeId))
                .map(s -> s.getReasonCode().isEmpty() ? s.getStatus() : s.getStatus() + "/" + s.getReasonCode())
                .toList();
    }

    public Optional<InstanceStatus> newest(String instanceId) {
        return statuses.stream()
                .filter(s -> s.getInstanceId().equals(instanceId))
                .reduce((a, b) -> b);
    }

    public List<String> history(String instanceId) {
        return statuses.stream()
                .distinct()
                .filter(s -> s.getInstanceId().equals(instanceId))
                .map(s -> s.getReasonCode().isEmpty() ? s.getStatus() : s.getStatus() + "/" + s.getReasonCode())
                .toList();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    /** An exec call from the agent. */
    public static final class ExecCall {
        public final List<byte[]> frames = new CopyOnWriteArrayList<>();
        public volatile boolean ended;
        private final StreamObserver<ExecToNode> out;
        private volatile Consumer<byte[]> listener = frame -> {};

        ExecCall(StreamObserver<ExecToNode> out) {
            this.out = out;
        }

        public synchronized void send(int type, byte[] payload) {
            byte[] frame = new byte[payload.length + 1];
            frame[0] = (byte) type;
            System.arraycopy(payload, 0, frame, 1, payload.length);
            out.onNext(
                    ExecToNode.newBuilder().setFrame(ByteString.copyFrom(frame)).build());
        }

        public synchronized void send(byte[] frame) {
            out.onNext(
                    ExecToNode.newBuilder().setFrame(ByteString.copyFrom(frame)).build());
        }

        /** Called with each frame from now on. */
        public void onFrame(Consumer<byte[]> next) {
            listener = next;
        }

        public synchronized void hangUp() {
            out.onCompleted();
        }

        /** Returns the concatenated payloads of one frame type. */
        public String text(int type) {
            StringBuilder text = new StringBuilder();
            for (byte[] frame : frames) {
                if (frame[0] == type) {
                    text.append(new String(frame, 1, frame.length - 1, StandardCharsets.UTF_8));
                }
            }
            return text.toString();
        }
    }

    /** A log query call from the agent. */
    public static final class LogCall {
        public final List<JsonNode> records = new CopyOnWriteArrayList<>();
        public volatile boolean head;
        public volatile boolean ended;
        private final StreamObserver<LogsToNode> out;

        LogCall(StreamObserver<LogsToNode> out) {
            this.out = out;
        }

        public void cancel() {
            out.onNext(LogsToNode.newBuilder().setCancel(true).build());
        }

        public List<String> lines() {
            return records.stream().map(r -> r.path("line").asText()).toList();
        }
    }

    private final class Service extends NodePlaneGrpc.NodePlaneImplBase {
        private volatile StreamObserver<ToNode> link;

        @Override
        public StreamObserver<FromNode> link(StreamObserver<ToNode> out) {
            return new StreamObserver<>() {
                @Override
                public void onNext(FromNode message) {
                    switch (message.getMessageCase()) {
                        case HELLO -> {
                            link = out;
                            hellos.add(message.getHello());
                        }
                        case HOLDINGS ->
                            holdings.add(Json.read(
                                    message.getHoldings().getHoldingsJson().toByteArray(), NodeHoldings.class));
                        case HEARTBEAT -> heartbeats.add(message.getHeartbeat());
                        case INSTANCE_STATUS -> {
                            statuses.add(message.getInstanceStatus());
                            acknowledge(message.getInstanceStatus().getSequence());
                        }
                        case VOLUME_STATUS -> {
                            volumes.add(message.getVolumeStatus());
                            acknowledge(message.getVolumeStatus().getSequence());
                        }
                        case VM_STATUS -> {
                            vms.add(message.getVmStatus());
                            acknowledge(message.getVmStatus().getSequence());
                        }
                        case JOB_STATUS -> {
                            jobs.add(message.getJobStatus());
                            acknowledge(message.getJobStatus().getSequence());
                        }
                        case PLAN_RESULT -> planResults.add(message.getPlanResult());
                        case MESSAGE_NOT_SET -> throw new IllegalStateException("empty message");
                    }
                }

                private void acknowledge(long sequence) {
                    if (acknowledging) {
                        synchronized (out) {
                            out.onNext(ToNode.newBuilder()
                                    .setStatusAck(StatusAck.newBuilder().setSequence(sequence))
                                    .build());
                        }
                    }
                }

                @Override
                public void onError(Throwable error) {
                    ended();
                }

                // The next link may already have connected.
                private void ended() {
                    if (out.equals(link)) {
                        link = null;
                    }
                }

                @Override
                public void onCompleted() {
                    ended();
                    out.onCompleted();
                }
            };
        }

        @Override
        public StreamObserver<ExecFromNode> exec(StreamObserver<ExecToNode> out) {
            ExecCall call = new ExecCall(out);
            return new StreamObserver<>() {
                @Override
                public void onNext(ExecFromNode message) {
                    if (message.hasExecId()) {
                        execs.put(message.getExecId(), call);
                    } else {
                        call.frames.add(message.getFrame().toByteArray());
                        call.listener.accept(message.getFrame().toByteArray());
                    }
                }

                @Override
                public void onError(Throwable error) {
                    call.ended = true;
                }

                @Override
                public void onCompleted() {
                    call.ended = true;
                    call.hangUp();
                }
            };
        }

        @Override
        public StreamObserver<LogsFromNode> logs(StreamObserver<LogsToNode> out) {
            LogCall call = new LogCall(out);
            return new StreamObserver<>() {
                @Override
                public void onNext(LogsFromNode message) {
                    switch (message.getMessageCase()) {
                        case QUERY_ID -> logs.put(message.getQueryId(), call);
                        case RECORD_JSON ->
                            call.records.add(Json.parse(message.getRecordJson().toByteArray()));
                        case HEAD -> call.head = true;
                        case MESSAGE_NOT_SET -> throw new IllegalStateException("empty message");
                    }
                }

                @Override
                public void onError(Throwable error) {
                    call.ended = true;
                }

                @Override
                public void onCompleted() {
                    call.ended = true;
                    out.onCompleted();
                }
            };
        }

        @Override
        public StreamObserver<TransferPiece> transfer(StreamObserver<TransferPiece> out) {
            return relay.attach(out);
        }

        @Override
        public void fetchSecrets(FetchSecretsRequest request, StreamObserver<FetchSecretsResponse> out) {
            secretFetches.add(request);
            byte[] file = secrets.get(request.getVersionId());
            if (file == null) {
                out.onError(Status.UNAVAILABLE.asRuntimeException());
                return;
            }
            out.onNext(FetchSecretsResponse.newBuilder()
                    .setCanonicalFile(ByteString.copyFrom(file))
                    .build());
            out.onCompleted();
        }

        @Override
        public void renewLease(RenewLeaseRequest request, StreamObserver<RenewLeaseResponse> out) {
            leaseRequests.add(LeaseJson.read(request.getRequestJson().toByteArray(), LeaseRequest.class));
            LeaseReply reply = new LeaseReply(new LeaseReply.ServerTime("fake", 0), leaseGrant, leaseGrant != null);
            out.onNext(RenewLeaseResponse.newBuilder()
                    .setReplyJson(ByteString.copyFrom(Json.bytes(reply)))
                    .build());
            out.onCompleted();
        }

        @Override
        public void jobCredentials(JobCredentialsRequest request, StreamObserver<JobCredentialsResponse> out) {
            if (jobCredentialsLost.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
                out.onError(Status.UNAVAILABLE.asRuntimeException());
                return;
            }
            JobCredentialsResponse answer = jobCredentials;
            if (answer == null) {
                out.onError(Status.FAILED_PRECONDITION.asRuntimeException());
                return;
            }
            out.onNext(answer);
            out.onCompleted();
        }

        @Override
        public void registryCredentials(
                RegistryCredentialsRequest request, StreamObserver<RegistryCredentialsResponse> out) {
            out.onNext(RegistryCredentialsResponse.newBuilder()
                    .setBearerToken(pullToken)
                    .setPlainHttp(true)
                    .build());
            out.onCompleted();
        }
    }
}
