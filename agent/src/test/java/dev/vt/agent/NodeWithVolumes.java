package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.testing.AgentProcess;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.FakeServer;
import dev.vt.agent.testing.KernelBundles;
import dev.vt.agent.testing.TestImages;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.PlannedVolume.Desired;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.OpenExec;
import dev.vt.api.proto.ToNode;
import dev.vt.api.proto.VolumeStatus;
import dev.vt.runtime.host.HostCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * Base class for tests of an agent process with real guests and a fake server. Needs root, a kernel bundle, and QEMU or an OCI runtime.
 */
@Tag("roles")
abstract class NodeWithVolumes {
    static final Duration BOOT = Duration.ofMinutes(2);
    static final long GIB = 1L << 30;
    private static final long PID = ProcessHandle.current().pid();
    static final String NODE = "node_vvn" + PID;
    static final String A = "vol_0000000000000000000000000a";
    static final String B = "vol_0000000000000000000000000b";
    static final String UUID_A = "aaaaaaaa-0000-4000-8000-000000000001";
    static final String UUID_B = "bbbbbbbb-0000-4000-8000-000000000002";

    @TempDir
    Path directory;

    Path runDir;
    FakeServer server;
    TestImages images;
    AgentProcess agent;
    long cursor;
    private final AtomicInteger execs = new AtomicInteger();

    @BeforeEach
    void start() throws Exception {
        runDir = Files.createTempDirectory(Path.of("/dev/shm"), "vvn-agent");
        Files.setPosixFilePermissions(runDir, PosixFilePermissions.fromString("rwx--x--x")); // as vt agent run does
        server = new FakeServer();
        images = new TestImages(directory);
        server.pullToken = TestImages.TOKEN;
        Path data = Files.createDirectories(directory.resolve("data"));
        agent = new AgentProcess(data, runDir, server.address(), KernelBundles.find(), NODE, driver());
        agent.start();
        // The first agent runs the drivers' self-tests before it connects.
        Await.until("the agent is there", BOOT, () -> !server.hellos.isEmpty());
    }

    /** Returns the driver that the node offers at first. */
    String driver() {
        return "qemu";
    }

    /** Restarts the agent with another driver. */
    void switchTo(String driver) throws IOException {
        agent.close();
        agent = new AgentProcess(
                directory.resolve("data"), runDir, server.address(), KernelBundles.find(), NODE, driver);
        restartAgent();
    }

    @AfterEach
    void stop() throws Exception {
        agent.remove();
        images.close();
        server.close();
    }

    void restartAgent() throws IOException {
        server.hellos.clear();
        agent.start();
        Await.until("agent back", BOOT, () -> !server.hellos.isEmpty());
    }

    Workloads writer(int number) {
        String id = "inst_" + String.format("%026d", PID * 10 + number);
        return images.workload(id).tcpHealth(8080);
    }

    static WorkloadSpec.Mount mount(String volumeId, String uuid, String path, boolean readOnly) {
        return new WorkloadSpec.Mount(volumeId, path, readOnly, uuid);
    }

    PlannedVolume volume(String id, String uuid, long bytes, Desired desired) {
        return new PlannedVolume(id, ++cursor, "default", bytes, "ext4", uuid, desired, List.of());
    }

    void plan(List<PlannedVolume> volumes, Assignment... instances) {
        server.send(Workloads.plan(NODE, ++cursor, true, volumes, List.of(), instances));
    }

    /** Runs a job to its end, and requires that it succeeds. */
    JobStatus job(List<PlannedVolume> volumes, VolumeJob job, Assignment... instances) {
        server.send(Workloads.plan(NODE, ++cursor, true, volumes, List.of(job), instances));
        JobStatus ended = server.awaitJob(job.jobId(), BOOT);
        assertThat(ended.getReasonCode() + ended.getStatus()).isEqualTo("succeeded");
        return ended;
    }

    /** Removes an instance from the plan, and waits until its volume is free. */
    void stop(Workloads instance, PlannedVolume volume) {
        plan(List.of(volume));
        server.awaitStatus(instance.id(), "stopped", BOOT);
        server.awaitVolume(volume.volumeId(), "available", BOOT);
    }

    /** Waits until a volume reports this size, or a reason for not having it. */
    VolumeStatus awaitGrowth(String volumeId, long bytes) {
        return Await.value(
                "growth of " + volumeId,
                BOOT,
                () -> server.volumes.stream()
                        .filter(status -> status.getVolumeId().equals(volumeId))
                        .filter(status -> status.getSizeBytes() == bytes
                                || !status.getReasonCode().isEmpty())
                        .findFirst());
    }

    long fileSystemKib(Workloads in, String path) {
        return Long.parseLong(run(in, "busybox df -Pk " + path + " | busybox awk 'NR==2 {print $2}'")
                .strip());
    }

    Path device(String volumeId) {
        return directory.resolve("data/volumes/devices/" + volumeId + ".raw");
    }

    long bytesUsed(String volumeId) {
        return 512
                * Long.parseLong(HostCommand.run(
                                List.of("stat", "-c", "%b", device(volumeId).toString()))
                        .strip());
    }

    /** Runs a script in the guest and returns its output. */
    String run(Workloads in, String script) {
        FakeServer.ExecCall ended = Await.value("exec in " + in.id(), Duration.ofSeconds(60), () -> {
            FakeServer.ExecCall call = startExec(in, script);
            Await.until(
                    "exit frame", Duration.ofSeconds(60), () -> !call.text(0x11).isEmpty() || call.ended);
            return Optional.of(call).filter(c -> c.text(0x11).contains("exit_code"));
        });
        return ended.text(0x02);
    }

    FakeServer.ExecCall startExec(Workloads in, String script) {
        String execId = "exec_" + execs.incrementAndGet();
        server.send(ToNode.newBuilder()
                .setOpenExec(OpenExec.newBuilder()
                        .setExecId(execId)
                        .setInstanceId(in.id())
                        .addAllArgv(List.of("/bin/sh", "-c", script))
                        .setCols(80)
                        .setRows(24))
                .build());
        return Await.value("exec dialled", Duration.ofSeconds(20), () -> Optional.ofNullable(server.execs.get(execId)));
    }

    static List<Path> list(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.toList();
        }
    }
}
