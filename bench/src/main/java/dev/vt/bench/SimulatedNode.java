package dev.vt.bench;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.vt.agent.link.NodeEnrollment;
import dev.vt.agent.link.NodeIdentity;
import dev.vt.api.node.Inventory;
import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodePlan;
import dev.vt.api.proto.FromNode;
import dev.vt.api.proto.Heartbeat;
import dev.vt.api.proto.InstanceStatus;
import dev.vt.api.proto.NodeHello;
import dev.vt.api.proto.NodePlaneGrpc;
import dev.vt.api.proto.ToNode;
import dev.vt.identity.CurrentIdentity;
import dev.vt.identity.MemberFiles;
import dev.vt.identity.ServerAddress;
import dev.vt.identity.ServerChannels;
import dev.vt.identity.TrustedAuthorities;
import dev.vt.kernel.Json;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node of {@code ./dev bench fleet}. It speaks an agent's protocol, reports every planned instance as ready
 * immediately, and sends heartbeats with the usage of each instance and the state of each peer. It does not gossip.
 * The main thread and the threads of gRPC share it under its monitor.
 */
public final class SimulatedNode implements StreamObserver<ToNode> {
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);
    private static final String VERSION = "0.1.0";
    private static final Inventory INVENTORY = new Inventory(
            32_000,
            128L << 30,
            2L << 40,
            "amd64",
            true,
            List.of(new Inventory.Driver("sim", "1", "none", "none", 0, 8, List.of())),
            List.of(new Inventory.Pool("default", "dir", "copy", 2L << 40, null, null)));

    private final String id;
    private final NodePlaneGrpc.NodePlaneStub server;
    private final Map<String, String> reported = new HashMap<>();
    private @Nullable StreamObserver<FromNode> link;
    private List<String> peers = List.of();
    private long cursor;
    private long sequence;

    private SimulatedNode(Path directory, ServerAddress address) throws IOException {
        MemberFiles files = NodeIdentity.files(directory);
        id = NodeIdentity.load(directory).orElseThrow().nodeId();
        server = NodePlaneGrpc.newStub(
                ServerChannels.asMember(address, TrustedAuthorities.open(files), CurrentIdentity.open(files)));
    }

    /** Takes the server's gRPC address, its CA file, and a directory that has {@code NAME/token} for each node. Runs until it is stopped. */
    public static void main(String[] args) throws IOException, InterruptedException {
        ServerAddress address = ServerAddress.parse(args[0]);
        List<SimulatedNode> nodes = new ArrayList<>();
        try (Stream<Path> directories = Files.list(Path.of(args[2]))) {
            for (Path directory : directories.sorted().toList()) {
                if (NodeIdentity.load(directory).isEmpty()) {
                    enroll(directory, address, Path.of(args[1]), "fd99::1:" + nodes.size());
                }
                nodes.add(new SimulatedNode(directory, address));
            }
        }
        while (true) {
            for (SimulatedNode node : nodes) {
                node.heartbeat();
                Thread.sleep(HEARTBEAT.dividedBy(nodes.size()));
            }
        }
    }

    private static void enroll(Path directory, ServerAddress server, Path ca, String address) throws IOException {
        String token = Files.readString(directory.resolve("token"));
        String name = directory.getFileName().toString();
        NodeEnrollment.enroll(
                directory, server, ca, token, name, "", Json.bytes(INVENTORY), VERSION, List.of(address), Map.of());
    }

    private synchronized void heartbeat() {
        if (link == null) {
            reported.clear();
            link = server.link(this);
            send(FromNode.newBuilder()
                    .setHello(NodeHello.newBuilder()
                            .setNodeId(id)
                            .setAgentVersion(VERSION)
                            .setTakesMembership(true)
                            .setInventoryJson(json(INVENTORY))));
        }
        send(FromNode.newBuilder()
                .setHeartbeat(Heartbeat.newBuilder()
                        .setReportedAt(Instant.now().toString())
                        .setCursorEventId(cursor)
                        .setObservedJson(json(observed()))));
    }

    private ObjectNode observed() {
        long uptime = ManagementFactory.getRuntimeMXBean().getUptime();
        Map<String, Long> usage =
                Map.of("uptime_ms", uptime, "cpu_millis_used", uptime / 10, "memory_bytes", 80L << 20);
        ObjectNode observed = Json.object();
        ArrayNode instances = observed.putArray("instances");
        reported.forEach((instance, status) -> {
            if (status.equals("ready")) {
                usage.forEach(instances
                        .addObject()
                        .put("instance_id", instance)
                        .put("phase", "ready")
                        .put("boot_id", instance.replace("inst", "boot"))
                        .put("spec_hash", "0".repeat(64))
                        .put("host_cpu_ms", uptime / 10)
                        .put("host_memory_bytes", 100L << 20)::put);
            }
        });
        usage.forEach(observed.putObject("host")::put);
        ArrayNode links = observed.putObject("overlay").putArray("peers");
        peers.forEach(peer -> links.addObject()
                .put("node_id", peer)
                .put("state", "up")
                .put("rtt_micros", 300)
                .put("smoothed_rtt_micros", 300)
                .put("handshake_age_s", 30));
        return observed.set("inventory", Json.toTree(INVENTORY));
    }

    @Override
    public synchronized void onNext(ToNode message) {
        if (!message.hasPlan()) {
            return;
        }
        NodePlan plan = Json.read(message.getPlan().getPlanJson().toByteArray(), NodePlan.class);
        cursor = plan.cursorEventId();
        if (plan.network() instanceof NodeNetwork network) {
            peers = network.peers().stream().map(NodeNetwork.Peer::nodeId).toList();
        }
        for (NodePlan.Assignment instance : plan.instances()) {
            String status = instance.desiredState() == NodePlan.DesiredState.RUNNING ? "ready" : "stopped";
            if (!status.equals(reported.put(instance.instanceId(), status))) {
                send(FromNode.newBuilder()
                        .setInstanceStatus(InstanceStatus.newBuilder()
                                .setSequence(++sequence)
                                .setInstanceId(instance.instanceId())
                                .setStatus(status)
                                .setBootId(instance.instanceId().replace("inst", "boot"))
                                .setReportedAt(Instant.now().toString())));
            }
        }
    }

    @Override
    public synchronized void onError(Throwable cause) {
        System.err.println(id + " is disconnected: " + cause.getMessage());
        link = null;
    }

    @Override
    public synchronized void onCompleted() {
        link = null;
    }

    private void send(FromNode.Builder message) {
        if (link != null) {
            link.onNext(message.build());
        }
    }

    private static ByteString json(Object value) {
        return ByteString.copyFrom(Json.bytes(value));
    }
}
