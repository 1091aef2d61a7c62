package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.actor.Timeline;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.FakeServer;
import dev.vt.agent.testing.SimNode;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVm.DesiredState;
import dev.vt.api.node.PlannedVm.Operation.Kind;
import dev.vt.api.proto.JobStatus;
import dev.vt.api.proto.VmStatus;
import dev.vt.kernel.Json;
import dev.vt.runtime.VmState;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.sim.GuestScript;
import dev.vt.runtime.sim.SimDriver;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests standalone VMs on a complete agent with a fake server and simulated VMs. */
class VmsTest {
    private static final String ID = "vm_00000000000000000000000001";
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @TempDir
    Path directory;

    private FakeServer server;
    private SimNode node;
    private long cursor;

    @BeforeEach
    void start() throws Exception {
        server = new FakeServer();
        node = new SimNode(directory, server, Timeline.system());
        node.start();
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
        server.close();
    }

    @Test
    void theDiskSurvivesRestartsAndIsDeletedWithTheVm() throws Exception {
        plan(vm(1));
        server.awaitVm(ID, 1, "running", PATIENCE);
        assertThat(server.vmHistory(ID)).containsExactly("starting@1", "running@1");
        assertThat(Files.exists(disk())).isTrue();
        Object made = Files.readAttributes(disk(), "unix:ino").get("ino");

        plan(wanted(1, 2, DesiredState.STOPPED));
        server.awaitVm(ID, 1, "stopped", PATIENCE);
        assertThat(node.host.vmCount()).isZero();

        plan(vm(2));
        server.awaitVm(ID, 2, "running", PATIENCE);
        assertThat(node.script.count("create", ID)).isEqualTo(2);
        assertThat(Files.readAttributes(disk(), "unix:ino").get("ino")).isEqualTo(made);

        plan(wanted(2, 3, DesiredState.DELETED));
        server.awaitVm(ID, 2, "deleted", PATIENCE);
        assertThat(node.host.vmCount()).isZero();
        assertThat(Files.exists(disk())).isFalse();
        Await.until("forgotten", () -> isEmpty("vm") && isEmpty("vm-run"));
    }

    @Test
    void aVmIsStoppedEvenIfThePlanAndItsSpecAreUnreadable() {
        plan(vm(1));
        server.awaitVm(ID, 1, "running", PATIENCE);
        ObjectNode plan =
                (ObjectNode) Json.toTree(Workloads.vms(Workloads.NODE, ++cursor, wanted(1, 2, DesiredState.STOPPED)));
        plan.putArray("volumes").addObject();
        plan.withObject("/vms/0").put("spec", "unknown");

        server.sendPlan(Json.bytes(plan));

        server.awaitVm(ID, 1, "stopped", PATIENCE);
        assertThat(disk()).exists();
    }

    /** Without vt's init, the VMM reports whether the VM runs and the power button stops it (ADR 146). */
    @Test
    void aVmThatBootsTheDiskOfItsImageIsStoppedByItsPowerButton() throws Exception {
        Path disk = Files.createDirectories(directory.resolve("tree/disk")).resolve("boot.img");
        byte[] bootSector = Arrays.copyOf(new byte[] {1, 2, 3}, 512);
        bootSector[510] = 0x55;
        bootSector[511] = (byte) 0xaa;
        Files.write(disk, bootSector);
        node.images.root = imageOf(disk);
        Workloads own = Workloads.of(ID).firmware("bios");

        plan(own.vm("own", 1));
        server.awaitVm(ID, 1, "running", PATIENCE);
        assertThat(Files.readAllBytes(disk())).startsWith(1, 2, 3).hasSize(64 << 20);
        plan(wanted(1, 2, DesiredState.STOPPED));
        server.awaitVm(ID, 1, "stopped", PATIENCE);
        assertThat(node.script.count("pressPowerButton", ID)).isEqualTo(1);

        // A VM that its guest powers off stays off. One whose VMM crashes is restarted.
        plan(own.vm("own", 3));
        server.awaitVm(ID, 3, "running", PATIENCE);
        new SimDriver(node.host).pressPowerButton(ID);
        assertThat(server.awaitVm(ID, 3, "stopped", PATIENCE).getExitCode()).isZero();
        plan(own.vm("own", 4));
        server.awaitVm(ID, 4, "running", PATIENCE);
        node.host.crash(ID);
        Await.until("boots again", PATIENCE, () -> node.script.count("create", ID) == 4);

        plan(wanted(4, 5, DesiredState.DELETED));
        server.awaitVm(ID, 4, "deleted", PATIENCE);
        assertThat(Files.exists(disk())).isFalse();
    }

    @Test
    void aRejectedDiskImageIsReportedWithItsFix() throws Exception {
        Path disk = Files.createDirectories(directory.resolve("tree/disk")).resolve("debian.qcow2");
        HostCommand.run(List.of("qemu-img", "create", "-q", "-f", "qcow2", disk.toString(), "65M"));
        node.images.root = imageOf(disk);
        plan(Workloads.of(ID).firmware("uefi").vm("own", 1));
        VmStatus small = server.awaitVm(ID, 1, "error", PATIENCE);
        assertThat(small.getReasonCode()).isEqualTo("disk_refused");
        assertThat(small.getDetail())
                .isEqualTo(
                        "the image's disk needs 65Mi, but the VM's disk has only 64Mi: stop the VM, enlarge its disk with 'vt vms update --disk', and start it");

        HostCommand.run(List.of(
                "qemu-img", "create", "-q", "-f", "qcow2", "-b", "/dev/null", "-F", "raw", disk.toString(), "1M"));
        node.images.root = imageOf(disk);
        plan(Workloads.of("vm_2").firmware("uefi").vm("other", 1));
        assertThat(server.awaitVm("vm_2", 1, "error", PATIENCE).getDetail())
                .isEqualTo(
                        "cannot boot the image: the qcow2 disk has a backing file; for a new VM, make it one file with qemu-img convert -O qcow2 FILE disk.qcow2");
    }

    private Path imageOf(Path disk) {
        Path image = directory.resolve("image.squashfs");
        String tree = disk.getParent().getParent().toString();
        HostCommand.run(List.of("gensquashfs", "-q", "-f", "-D", tree, image.toString()));
        return image;
    }

    /** Runs never overlap: a higher epoch first ends the previous run. */
    @Test
    void aNewEpochIsAReboot() {
        plan(vm(1));
        server.awaitVm(ID, 1, "running", PATIENCE);
        plan(vm(2));
        server.awaitVm(ID, 2, "running", PATIENCE);
        assertThat(server.vmHistory(ID))
                .containsSubsequence("running@1", "stopping@1", "stopped@1", "starting@2", "running@2");
        assertThat(node.host.vmCount()).isEqualTo(1);
    }

    @Test
    void aStaleRunEpochDoesNotStartTheVm() {
        plan(vm(1));
        server.awaitVm(ID, 1, "running", PATIENCE);
        plan(wanted(3, 3, DesiredState.STOPPED));
        server.awaitVm(ID, 3, "stopped", PATIENCE);
        plan(wanted(2, 9, DesiredState.RUNNING));
        Await.until("looked at", () -> server.planResults.size() == 3);
        plan(wanted(11, 11, DesiredState.RUNNING));
        server.awaitVm(ID, 11, "running", PATIENCE);
        assertThat(server.vmHistory(ID)).noneMatch(status -> status.endsWith("@2"));
        assertThat(node.script.count("create", ID)).isEqualTo(2);
    }

    @Test
    void aPausedVmStaysPausedAcrossAnAgentRestart() throws Exception {
        plan(vm(1));
        server.awaitVm(ID, 1, "running", PATIENCE);
        plan(wanted(1, 2, DesiredState.PAUSED));
        server.awaitVm(ID, 1, "paused", PATIENCE);
        assertThat(phase()).isEqualTo(VmState.Phase.PAUSED);
        node.killAgent();
        server.hellos.clear();
        node.start();
        Await.until("back", () -> !server.hellos.isEmpty());
        assertThat(phase()).isEqualTo(VmState.Phase.PAUSED);
        plan(wanted(1, 3, DesiredState.RUNNING));
        server.awaitVm(ID, 1, "running", PATIENCE);
        assertThat(phase()).isEqualTo(VmState.Phase.RUNNING);
        assertThat(node.script.count("create", ID)).isEqualTo(1);
    }

    /** A VM that exits stays off, even after an agent restart. */
    @Test
    void aVmThatTurnsItselfOffIsNotStartedAgain() throws Exception {
        plan(vm(1));
        server.awaitVm(ID, 1, "running", PATIENCE);
        node.host.exitWorkload(ID, 0);
        assertThat(server.awaitVm(ID, 1, "stopped", PATIENCE).getExitCode()).isZero();
        node.killAgent();
        server.hellos.clear();
        node.start();
        Await.until("back", () -> !server.hellos.isEmpty());
        plan(wanted(1, 2, DesiredState.STOPPED));
        plan(vm(3));
        server.awaitVm(ID, 3, "running", PATIENCE);
        assertThat(node.script.count("create", ID)).isEqualTo(2);
    }

    @Test
    void aVmThatCannotStartSaysWhyAndStartsWithItsNextEpoch() {
        node.script.guests(id -> GuestScript.healthy().refusingConfig("no such key"));
        plan(vm(1));
        assertThat(server.awaitVm(ID, 1, "error", PATIENCE).getReasonCode()).isEqualTo("driver_start_failed");
        node.script.guests(id -> GuestScript.healthy());
        plan(vm(2));
        server.awaitVm(ID, 2, "running", PATIENCE);
    }

    /** A lost disk is never recreated empty. */
    @Test
    void aMissingDiskIsReportedAndNotRecreated() throws Exception {
        plan(vm(1));
        server.awaitVm(ID, 1, "running", PATIENCE);
        plan(wanted(1, 2, DesiredState.STOPPED));
        server.awaitVm(ID, 1, "stopped", PATIENCE);
        Files.delete(disk());
        plan(vm(2));
        Await.until("told", () -> server.vmHistory(ID).contains("starting@2/volume_attach_failed"));
        assertThat(Files.exists(disk())).isFalse();
    }

    /** The agent crashed while removing one VM's state, and the state file of another, existing VM is corrupt. */
    @Test
    void anUnreadableFileStaysOnlyWhereAVmMayBe() throws Exception {
        plan(vm(1));
        server.awaitVm(ID, 1, "running", PATIENCE);
        node.killAgent();
        Path files = node.dataDir.resolve("objects/vm");
        Files.writeString(files.resolve(ID + ".json"), "{");
        Files.writeString(files.resolve("vm_gone.json"), "{");
        node.start();
        assertThat(files.toFile().list()).contains(ID + ".json.corrupt").noneMatch(name -> name.startsWith("vm_gone"));
        assertThat(node.host.vmCount()).isEqualTo(1);
    }

    /** A VM that is missing from the plan is not destroyed, and a cancelled start does not happen later. */
    @Test
    void aVmOmittedFromThePlanKeepsRunning() {
        plan(vm(1));
        server.awaitVm(ID, 1, "running", PATIENCE);
        plan();
        Await.until("applied", () -> server.planResults.size() == 2);
        assertThat(node.host.vmCount()).isEqualTo(1);
        plan(wanted(1, 2, DesiredState.STOPPED));
        server.awaitVm(ID, 1, "stopped", PATIENCE);
        plan(wanted(2, 3, DesiredState.STOPPED));
        server.awaitVm(ID, 2, "stopped", PATIENCE);
        assertThat(node.script.count("create", ID)).isEqualTo(1);
    }

    private static PlannedVm vm(int epoch) {
        return Workloads.of(ID).vm("db", epoch);
    }

    private static PlannedVm wanted(int epoch, long generation, DesiredState state) {
        PlannedVm vm = vm(epoch);
        return new PlannedVm(
                ID,
                epoch,
                generation,
                state,
                true,
                5,
                List.of(),
                null,
                state == DesiredState.DELETED ? null : vm.spec());
    }

    private static PlannedVm worked(PlannedVm vm, List<String> snapshots, PlannedVm.@Nullable Operation operation) {
        return new PlannedVm(
                vm.vmId(),
                vm.runEpoch(),
                vm.generation(),
                vm.desiredState(),
                vm.diskMade(),
                vm.stopGraceS(),
                snapshots,
                operation,
                vm.spec());
    }

    private static PlannedVm.Operation operation(
            String id, Kind kind, @Nullable String snapshot, @Nullable String source, @Nullable String target) {
        return new PlannedVm.Operation(id, kind, snapshot, source, target);
    }

    /** Takes a snapshot of a running VM, uses it and deletes it. */
    @Test
    void diskSnapshotsAreTakenClonedRevertedAndFreed() throws Exception {
        plan(vm(1));
        server.awaitVm(ID, 1, "running", PATIENCE);
        write(disk(), "first");
        plan(worked(vm(1), List.of("snap_1"), operation("op_1", Kind.SNAPSHOT, "snap_1", null, null)));
        assertThat(server.awaitJob("op_1", PATIENCE).getStatus()).isEqualTo("succeeded");
        assertThat(phase()).isEqualTo(VmState.Phase.RUNNING);
        write(disk(), "later");

        PlannedVm off = wanted(1, 2, DesiredState.STOPPED);
        plan(worked(off, List.of("snap_1"), null));
        server.awaitVm(ID, 1, "stopped", PATIENCE);
        plan(worked(off, List.of("snap_1"), operation("op_2", Kind.CLONE, null, null, "vm_2")));
        assertThat(server.awaitJob("op_2", PATIENCE).getStatus()).isEqualTo("succeeded");
        assertThat(read(device("vm_2"))).isEqualTo("later");
        plan(worked(off, List.of("snap_1"), operation("op_3", Kind.REVERT, "snap_1", null, null)));
        assertThat(server.awaitJob("op_3", PATIENCE).getStatus()).isEqualTo("succeeded");
        assertThat(read(disk())).isEqualTo("first");
        plan(off);
        Await.until("freed", () -> !Files.exists(node.dataDir.resolve("volumes/snapshots/" + ID)));
    }

    /** An operation interrupted by a crash is repeated from the start, and its partial result is never visible. */
    @Test
    void aKilledAgentLeavesNoHalfCopy() throws Exception {
        server.acknowledging = false;
        plan(vm(1));
        server.awaitVm(ID, 1, "running", PATIENCE);
        write(disk(), "whole");
        plan(worked(vm(1), List.of(), operation("op_1", Kind.CLONE, null, null, "vm_2")));
        server.awaitJob("op_1", PATIENCE);
        node.killAgent();
        Files.delete(device("vm_2"));
        write(node.dataDir.resolve("volumes/partial/vm_3.raw"), "half");
        server.jobs.clear();
        server.acknowledging = true;
        node.start();
        assertThat(server.awaitJob("op_1", PATIENCE).getStatus())
                .as("the result was saved, so it is reported again and not repeated")
                .isEqualTo("succeeded");
        assertThat(Files.exists(device("vm_2"))).isFalse();
        assertThat(Files.exists(node.dataDir.resolve("volumes/partial/vm_3.raw")))
                .isFalse();
        plan(worked(vm(1), List.of(), operation("op_2", Kind.CLONE, null, null, "vm_3")));
        server.awaitJob("op_2", PATIENCE);
        assertThat(read(device("vm_3"))).isEqualTo("whole");
    }

    /**
     * A VM created from a template starts with a copy of its disk. A failure reports its reason and leaves nothing
     * behind.
     */
    @Test
    void aVmIsCreatedFromATemplate() throws Exception {
        PlannedVm made = wanted(1, 1, DesiredState.STOPPED);
        plan(worked(made, List.of(), operation("op_1", Kind.CREATE, null, "tpl_1", null)));
        JobStatus failed = server.awaitJob("op_1", PATIENCE);
        assertThat(failed.getStatus()).isEqualTo("failed");
        assertThat(failed.getReasonCode()).isEqualTo("not_on_node");
        assertThat(Files.exists(disk())).isFalse();
        write(device("tpl_1"), "golden");
        plan(worked(made, List.of(), operation("op_2", Kind.CREATE, null, "tpl_1", null)));
        assertThat(server.awaitJob("op_2", PATIENCE).getStatus()).isEqualTo("succeeded");
        assertThat(read(disk())).isEqualTo("golden");
    }

    private static void write(Path file, String text) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.setLength(Math.max(bytes.length(), 1 << 20));
            bytes.writeUTF(text);
        }
    }

    private static String read(Path file) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "r")) {
            return bytes.readUTF();
        }
    }

    private void plan(PlannedVm... vms) {
        server.send(Workloads.vms(Workloads.NODE, ++cursor, vms));
    }

    private VmState.Phase phase() {
        return new SimDriver(node.host).state(ID).phase();
    }

    private Path disk() {
        return device(ID);
    }

    private Path device(String id) {
        return node.dataDir.resolve("volumes/devices/" + id + ".raw");
    }

    private boolean isEmpty(String kind) {
        String[] files = node.dataDir.resolve("objects").resolve(kind).toFile().list();
        return files != null && files.length == 0;
    }
}
