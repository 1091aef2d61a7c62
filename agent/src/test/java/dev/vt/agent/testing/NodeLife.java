package dev.vt.agent.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.state.FaultyDisk;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVm.Operation;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.PlannedVolume.Desired;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.node.WorkloadSpec;
import dev.vt.api.proto.JobStatus;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmState;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A scenario that covers each kind of state change on a node. It creates a volume, attaches it to an instance with
 * secrets, runs a standalone VM, snapshots both disks, changes the secrets and deletes everything. The result must be
 * the same under any disk fault. Used by one thread.
 */
public final class NodeLife implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final String FIRST = "inst_00000000000000000000000001";
    private static final String SECOND = "inst_00000000000000000000000002";
    private static final String VM = "vm_00000000000000000000000001";
    private static final String VOLUME = "vol_00000000000000000000000001";
    private static final String UUID = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final long VOLUME_BYTES = 16L << 20;

    private final MortalNode mortal;
    private final FakeServer server;
    private final SimNode node;
    private final boolean reboots;
    /** The VMs that were started while another VM had their volume. */
    private final List<String> intruders = new CopyOnWriteArrayList<>();

    private long cursor;
    private int jobs;
    private List<PlannedVolume> volumes = List.of();
    private List<VolumeJob> volumeJobs = List.of();
    private List<PlannedVm> vms = List.of();
    private List<Assignment> instances = List.of();

    /** @param reboots whether the host loses power when its agent is killed */
    public NodeLife(Path directory, boolean reboots) throws IOException {
        this.mortal = new MortalNode(directory, reboots);
        this.server = mortal.server;
        this.node = mortal.node;
        this.reboots = reboots;
        mortal.watcher = this::lookForIntruder;
        server.secrets.put("secver_1", "# VT_SECRETS_V1\nKEY=one-one-one\n".getBytes(UTF_8));
        server.secrets.put("secver_2", "# VT_SECRETS_V1\nKEY=two-two-two\n".getBytes(UTF_8));
    }

    public FaultyDisk disk() {
        return mortal.disk;
    }

    public void live() throws IOException {
        mortal.start();
        volumes = List.of(volume(Desired.CREATE, List.of()));
        reach("volume", () -> isVolume("available"));

        Workloads first = Workloads.of(FIRST)
                .tcpHealth(8080)
                .secrets("secver_1")
                .mounts(new WorkloadSpec.Mount(VOLUME, "/data", false, UUID));
        volumes = List.of(volume(Desired.PRESENT, List.of()));
        instances = List.of(first.running(1));
        vms = List.of(vm(1, PlannedVm.DesiredState.RUNNING, List.of(), null));
        reach("instance and VM run", () -> runs(FIRST) && isVolume("in_use") && isVm("running"));
        assertThat(node.host.secretsFile(FIRST)).isEqualTo(server.secrets.get("secver_1"));
        write(device(VOLUME), "synced by the instance");
        write(device(VM), "synced by the VM");
        int begun = node.script.count("create", FIRST) + node.script.count("create", VM);

        String kept = keepDisks();
        if (!reboots) {
            assertThat(node.script.count("create", FIRST) + node.script.count("create", VM))
                    .as("running workloads survive the agent")
                    .isEqualTo(begun);
        }
        assertThat(read(snapshot(VOLUME, kept))).isEqualTo("synced by the instance");
        assertThat(read(snapshot(VM, kept))).isEqualTo("synced by the VM");

        instances = List.of(first.desired(2, DesiredState.STOPPED));
        reach("instance stops", () -> isInstance(FIRST, "stopped") && isVolume("available"));
        instances = List.of(new Workloads(
                        SECOND,
                        first.repository(),
                        first.digest(),
                        first.argv(),
                        first.health(),
                        null,
                        first.lifecycle(),
                        first.address(),
                        first.memoryBytes(),
                        null,
                        first.mounts())
                .secrets("secver_2")
                .running(3));
        reach("instance with new secrets runs", () -> runs(SECOND) && isVolume("in_use"));
        assertThat(node.host.secretsFile(SECOND)).isEqualTo(server.secrets.get("secver_2"));

        instances = List.of();
        vms = List.of(vm(2, PlannedVm.DesiredState.STOPPED, List.of(kept), null));
        reach("all stop", () -> isInstance(SECOND, "stopped") && isVolume("available") && isVm("stopped"));
        assertThat(read(device(VOLUME))).isEqualTo("synced by the instance");
        assertThat(read(device(VM))).isEqualTo("synced by the VM");

        volumes = List.of(volume(Desired.DELETED, List.of()));
        vms = List.of(vm(3, PlannedVm.DesiredState.DELETED, List.of(), null));
        reach("all are deleted", () -> isVolume("deleted") && isVm("deleted"));
        volumes = List.of();
        vms = List.of();
        reach("nothing is left", () -> mortal.leftovers().isEmpty());
        assertThat(intruders).isEmpty();
    }

    /** Takes a snapshot of each disk. Like a user, it retries a failed one under a new name. */
    private String keepDisks() throws IOException {
        while (true) {
            String id = "snap_" + ++jobs;
            volumes = List.of(volume(Desired.PRESENT, List.of()));
            volumeJobs = List.of(new VolumeJob(id, VolumeJob.Kind.SNAPSHOT, VOLUME, null, null, null, null, 60));
            vms = List.of(vm(
                    1,
                    PlannedVm.DesiredState.RUNNING,
                    List.of(id),
                    new Operation("op_" + jobs, Operation.Kind.SNAPSHOT, id, null, null)));
            reach("ends of snapshots", () -> isEnded(id) && isEnded("op_" + jobs));
            volumeJobs = List.of();
            boolean both = isKept(id) && isKept("op_" + jobs);
            volumes = List.of(volume(Desired.PRESENT, both ? List.of(id) : List.of()));
            vms = List.of(vm(1, PlannedVm.DesiredState.RUNNING, both ? List.of(id) : List.of(), null));
            reach("jobs are over", () -> true);
            if (both) {
                return id;
            }
        }
    }

    /**
     * Sends the plan and waits for the condition. If the agent is killed meanwhile, the next one receives the plan
     * again.
     */
    private void reach(String what, Callable<Boolean> condition) throws IOException {
        send();
        try {
            Await.until(what, PATIENCE, () -> {
                if (mortal.follow()) {
                    send();
                }
                return condition.call();
            });
        } catch (AssertionError e) {
            throw new AssertionError(
                    e.getMessage() + " instances " + server.history(FIRST) + server.history(SECOND) + " vm "
                            + server.vmHistory(VM) + " volume " + server.volumeHistory(VOLUME) + " here "
                            + mortal.vms().stream()
                                    .map(vm -> vm.id() + vm.phase())
                                    .toList() + mortal.leftovers(),
                    e);
        }
    }

    private void send() {
        server.send(Workloads.plan(
                Workloads.NODE, ++cursor, true, volumes, volumeJobs, vms, instances.toArray(Assignment[]::new)));
    }

    private void lookForIntruder(String call, Object... arguments) {
        String wanted = call.equals("create") ? ((VmSpec) arguments[0]).labels().get("volumes") : null;
        if (wanted != null) {
            String id = ((VmSpec) arguments[0]).id();
            mortal.vms().stream()
                    .filter(vm -> !vm.id().equals(id) && vm.phase() != VmState.Phase.STOPPED)
                    .filter(vm -> wanted.equals(vm.labels().get("volumes")))
                    .forEach(vm -> intruders.add(id + " beside " + vm.id()));
        }
    }

    private static PlannedVm vm(
            long generation, PlannedVm.DesiredState state, List<String> snapshots, Operation operation) {
        PlannedVm vm = Workloads.of(VM).tcpHealth(8080).vm("db", 1);
        return new PlannedVm(
                VM,
                1,
                generation,
                state,
                generation > 1,
                5,
                snapshots,
                operation,
                state == PlannedVm.DesiredState.DELETED ? null : vm.spec());
    }

    private PlannedVolume volume(Desired desired, List<String> snapshots) {
        return new PlannedVolume(VOLUME, cursor + 1, "default", VOLUME_BYTES, "ext4", UUID, desired, snapshots);
    }

    /** Also correct after a power loss, when the saved and reported states predate the reboot. */
    private boolean runs(String id) {
        return mortal.isRunning(id)
                && isInstance(id, "ready")
                && node.agent().instances().views().stream()
                        .anyMatch(view -> view.instanceId().equals(id)
                                && view.phase().name().equals("READY"));
    }

    private boolean isInstance(String id, String status) {
        return server.newest(id).filter(s -> s.getStatus().equals(status)).isPresent();
    }

    private boolean isVolume(String status) {
        return server.volumes.stream()
                .reduce((a, b) -> b)
                .filter(s -> s.getStatus().equals(status))
                .isPresent();
    }

    private boolean isVm(String status) {
        return mortal.isRunning(VM) == status.equals("running")
                && server.vms.stream()
                        .reduce((a, b) -> b)
                        .filter(s -> s.getStatus().equals(status))
                        .isPresent();
    }

    private boolean isEnded(String jobId) {
        return server.jobs.stream()
                .anyMatch(job -> isOf(job, jobId) && !job.getStatus().equals("running"));
    }

    private boolean isKept(String jobId) {
        return server.jobs.stream()
                .anyMatch(job -> isOf(job, jobId) && job.getStatus().equals("succeeded"));
    }

    private static boolean isOf(JobStatus job, String jobId) {
        return job.getJobId().equals(jobId);
    }

    private Path device(String id) {
        return node.dataDir.resolve("volumes/devices/" + id + ".raw");
    }

    private Path snapshot(String id, String snapshotId) {
        return node.dataDir.resolve("volumes/snapshots/" + id + "/" + snapshotId + ".raw");
    }

    private static void write(Path file, String text) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.writeUTF(text);
        }
    }

    private static String read(Path file) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "r")) {
            return bytes.readUTF();
        }
    }

    @Override
    public void close() {
        mortal.close();
    }
}
