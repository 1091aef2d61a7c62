package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.agent.boot.TapNames;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.FakeServer;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.PlannedVm;
import dev.vt.api.node.PlannedVm.Operation.Kind;
import dev.vt.api.proto.InstanceStatus;
import dev.vt.api.proto.JobStatus;
import dev.vt.kernel.Digests;
import dev.vt.runtime.host.HostCommand;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the shared tests with microVMs, and tests snapshots, standby VMs and standalone VMs. Also needs QEMU. */
@Tag("roles")
class AgentOnQemuTest extends AgentOnVms {
    @Override
    String driver() {
        return "qemu";
    }

    @Override
    String directoryOfVms() {
        return "vm";
    }

    /**
     * Two guests restored from one snapshot share no identity or randomness, and each is reachable at its own MAC
     * address.
     */
    @Test
    @Tag("matrix")
    void clonesOfOneSnapshotHaveDistinctIdentities() throws Exception {
        List<Workloads> webs = List.of(fromSnapshot(1), fromSnapshot(2), fromSnapshot(3));
        server.send(Workloads.plan(NODE, 1, false, webs.get(0).running(1)));
        InstanceStatus cold = server.awaitStatus(webs.get(0).id(), "ready", BOOT);
        assertThat(cold.getTimingsJson().toStringUtf8()).doesNotContain("restored");
        awaitSnapshot();

        server.send(Workloads.plan(
                NODE, 2, false, webs.stream().map(web -> web.running(1)).toArray(Assignment[]::new)));
        List<List<String>> facts = new ArrayList<>();
        for (Workloads web : webs) {
            InstanceStatus ready = server.awaitStatus(web.id(), "ready", BOOT);
            boolean restored = ready.getTimingsJson().toStringUtf8().contains("restored");
            assertThat(restored).isEqualTo(!web.equals(webs.getFirst()));
            System.out.println("timings " + ready.getTimingsJson().toStringUtf8());
            assertThat(get(web)).contains("200 OK");
            facts.add(facts(web.id()));
        }
        // Random numbers, boot id, machine id, host name, MAC.
        for (int fact = 0; fact < 5; fact++) {
            int at = fact;
            assertThat(facts).extracting(list -> list.get(at)).doesNotHaveDuplicates();
        }
        server.send(Workloads.plan(NODE, 3, true));
        for (Workloads web : webs) {
            server.awaitStatus(web.id(), "stopped", Duration.ofSeconds(60));
        }
        Await.until(
                "forgotten",
                () -> list(directory.resolve("data/objects/instance")).isEmpty());
        for (Workloads web : webs) {
            assertThat(leftovers(web.id())).isEmpty();
        }
    }

    /** The guest's first process, link and scratch disk were created before it had an identity. */
    @Test
    void aRestoredGuestLooksLikeOneThatBooted() throws Exception {
        Workloads booted = fromSnapshot(1);
        Workloads restored = fromSnapshot(2);
        Workloads missing = fromSnapshot(3).argv("/no/such/program").restart("never", 0, 1);
        server.send(Workloads.plan(NODE, 1, false, booted.running(1)));
        assertThat(isRestored(booted)).isFalse();
        Path description = awaitSnapshot();
        server.send(Workloads.plan(NODE, 2, false, booted.running(1), restored.running(1), missing.running(1)));
        assertThat(isRestored(restored)).isTrue();

        String look = """
                read pid < /sys/fs/cgroup/workload/cgroup.procs
                for each in 1 $pid; do
                  cd /proc/$each; cat limits oom_score_adj cgroup
                  busybox grep -E '^(Name|Umask|[UG]id|SigIgn|Cap|NoNew)' status
                done
                echo fd/*; cat /sys/class/net/eth0/mtu; busybox ip -6 route show default | busybox grep default
                busybox stat -fc '%b %c' /
                """;
        assertThat(shell(restored.id(), look))
                .contains("0::/workload", "-1000", "default via")
                .isEqualTo(shell(booted.id(), look));
        String addresses = "cat /sys/class/net/eth0/address; busybox grep '^fe80.*eth0' /proc/net/if_inet6";
        for (Workloads web : List.of(booted, restored)) {
            assertThat(shell(web.id(), addresses).replace(":", "")).matches("02(.{4})(.{6})\nfe800{14}\\1fffe\\2 .*\n");
        }

        // The page cache would long hide that the disk differs from the one the guest mounted.
        shell(restored.id(), "busybox sync");
        Path scratch = directory.resolve("data/scratch/" + restored.id() + ".img");
        assertThat(HostCommand.run(List.of("debugfs", "-R", "cat /upper/etc/hostname", scratch.toString())))
                .contains(restored.id().substring("inst_".length()));
        assertThat(HostCommand.run(List.of("e2fsck", "-fn", scratch.toString())))
                .contains("Pass 5");

        server.awaitStatus(missing.id(), "stopped", BOOT);
        assertThat(lines(missing.id(), "logs_missing"))
                .filteredOn(line -> line.contains("exited"))
                .singleElement()
                .asString()
                .contains("exited (exec_failed)");

        // QEMU rejects the state only after the instance has received the snapshot's disk.
        Path state = Path.of(description.toString().replace(".json", ".state"));
        byte[] stream = Files.readAllBytes(state);
        assertThat(emptyPages(stream))
                .as("empty pages are omitted from this QEMU version's stream too")
                .isLessThan(1000);
        String hash = Digests.sha256Hex(stream);
        stream[0]++;
        Files.write(state, stream);
        Files.writeString(description, Files.readString(description).replace(hash, Digests.sha256Hex(stream)));
        Workloads late = fromSnapshot(4);
        server.send(Workloads.plan(NODE, 3, true, late.running(1)));
        assertThat(isRestored(late)).isFalse();
        assertThat(agent.log())
                .contains("could not restore vm, booting it cold")
                .doesNotContain("rootfs_build_failed");
        server.send(Workloads.plan(NODE, 4, true));
        Await.until(
                "forgotten",
                BOOT,
                () -> list(directory.resolve("data/objects/instance")).isEmpty());
    }

    /**
     * Counts the zero-page records in a migration stream that are followed by one for the next page. Those of the
     * firmware remain.
     */
    private static long emptyPages(byte[] stream) {
        ByteBuffer bytes = ByteBuffer.wrap(stream);
        int record = Long.BYTES + 1;
        return IntStream.range(0, stream.length - 2 * record)
                .filter(at ->
                        bytes.getLong(at) % 4096 == 0x22 && bytes.getLong(at + record) == bytes.getLong(at) + 4096)
                .count();
    }

    private Workloads fromSnapshot(int number) {
        return images.workload("inst_%026d".formatted(PID * 10 + number))
                .tcpHealth(8080)
                .start("snapshot");
    }

    /** Waits until the instance is ready and returns whether it was restored. */
    private boolean isRestored(Workloads web) {
        return server.awaitStatus(web.id(), "ready", BOOT)
                .getTimingsJson()
                .toStringUtf8()
                .contains("restored");
    }

    /** Waits for the first base snapshot and returns its description file. */
    private Path awaitSnapshot() throws Exception {
        Path templates = directory.resolve("data/vm-templates");
        Callable<Optional<String>> found = () -> names(templates, "").stream()
                .filter(name -> name.endsWith(".json"))
                .findFirst();
        Await.until("snapshot", BOOT, () -> found.call().isPresent());
        return templates.resolve(found.call().orElseThrow());
    }

    /** The standby VM's rehearsal leaves no trace in the instance. */
    @Test
    @Tag("matrix")
    void aStandbyGuestLooksLikeAColdBootedOne() throws Exception {
        agent.close();
        agent.start("memory=128Mi");
        Await.until(
                "a standby VM",
                BOOT,
                () -> server.heartbeats.stream()
                        .anyMatch(beat -> beat.getObservedJson().toStringUtf8().contains("\"standby_waiting\":1")));
        assertThat(agent.log()).doesNotContain("did not rehearse");
        Workloads waited = images.workload("inst_%026d".formatted(PID * 10 + 1))
                .memory(128L << 20)
                .tcpHealth(8080)
                .start("snapshot");
        Workloads booted = images.workload("inst_%026d".formatted(PID * 10 + 2))
                .memory(128L << 20)
                .tcpHealth(8080)
                .start("cold");
        server.send(Workloads.plan(NODE, 1, false, waited.running(1), booted.running(1)));
        assertThat(server.awaitStatus(waited.id(), "ready", BOOT)
                        .getTimingsJson()
                        .toStringUtf8())
                .contains("standby");
        server.awaitStatus(booted.id(), "ready", BOOT);
        assertThat(get(waited)).contains("200 OK");
        String look =
                "while read from at type rest; do echo $at $type; done < /proc/mounts; echo /* /run/* /sys/class/net/* /sys/fs/cgroup/*/";
        assertThat(shell(waited.id(), look)).contains("/ overlay").isEqualTo(shell(booted.id(), look));
        server.send(Workloads.plan(NODE, 2, true));
        for (Workloads web : List.of(waited, booted)) {
            server.awaitStatus(web.id(), "stopped", BOOT);
        }
    }

    /** Data written by a standalone VM persists to its next run, even one restored from a snapshot. */
    @Test
    void aStandaloneVmRetainsItsDiskContents() throws Exception {
        String id = "vm_" + String.format("%026d", PID);
        Workloads web = images.workload(id).tcpHealth(8080).start("snapshot");
        server.send(Workloads.vms(NODE, 1, web.vm("db", 1)));
        server.awaitVm(id, 1, "running", BOOT);
        assertThat(get(web)).contains("200 OK");
        assertThat(Path.of("/sys/class/net", TapNames.tapName(id), "address"))
                .as("its gateway, wherever it moves")
                .hasContent(TapNames.GATEWAY_MAC);
        assertThat(shell(id, "echo kept > /mine; cat /etc/hostname")).isEqualTo("db\n");
        awaitSnapshot();

        server.send(Workloads.vms(NODE, 2, web.vm("db", 2)));
        server.awaitVm(id, 2, "running", BOOT);
        assertThat(shell(id, "cat /mine")).isEqualTo("kept\n");
        assertThat(get(web)).contains("200 OK");

        // A snapshot and a clone of a running VM contain data that was written but not synced.
        String cloneId = "vm_" + String.format("%026d", PID + 1);
        List<String> snapshots = List.of("snap_1");
        PlannedVm running = web.vm("db", 2);
        server.send(Workloads.vms(NODE, 3, with(running, 3, snapshots, Kind.SNAPSHOT, "op_1", "snap_1", null)));
        JobStatus snapshot = server.awaitJob("op_1", BOOT);
        assertThat(snapshot.getStatus()).isEqualTo("succeeded");
        assertThat(snapshot.getConsistency()).isEqualTo("application");
        assertThat(shell(id, "echo later > /mine; cat /mine")).isEqualTo("later\n");
        server.send(Workloads.vms(NODE, 4, with(running, 4, snapshots, Kind.CLONE, "op_2", null, cloneId)));
        assertThat(server.awaitJob("op_2", BOOT).getStatus()).isEqualTo("succeeded");

        PlannedVm off = wanted(id, 2, 5, PlannedVm.DesiredState.STOPPED);
        server.send(Workloads.vms(NODE, 5, off));
        server.awaitVm(id, 2, "stopped", BOOT);
        server.send(Workloads.vms(NODE, 6, with(off, 6, snapshots, Kind.REVERT, "op_3", "snap_1", null)));
        assertThat(server.awaitJob("op_3", BOOT).getStatus()).isEqualTo("succeeded");
        Workloads second = images.workload(cloneId).tcpHealth(8080).start("snapshot");
        server.send(Workloads.vms(NODE, 7, web.vm("db", 7), second.vm("db2", 2)));
        server.awaitVm(id, 7, "running", BOOT);
        server.awaitVm(cloneId, 2, "running", BOOT);
        assertThat(shell(id, "cat /mine /etc/hostname")).isEqualTo("kept\ndb\n");
        assertThat(shell(cloneId, "cat /mine /etc/hostname")).isEqualTo("later\ndb2\n");
        assertThat(shell(cloneId, "cat /etc/machine-id")).isNotEqualTo(shell(id, "cat /etc/machine-id"));

        server.send(Workloads.vms(
                NODE,
                8,
                wanted(id, 7, 8, PlannedVm.DesiredState.DELETED),
                wanted(cloneId, 2, 8, PlannedVm.DesiredState.DELETED)));
        server.awaitVm(id, 7, "deleted", BOOT);
        server.awaitVm(cloneId, 2, "deleted", BOOT);
        assertThat(leftovers(id)).isEmpty();
        assertThat(names(directory.resolve("data/volumes/devices"), "vm_")).isEmpty();
        assertThat(names(directory.resolve("data/volumes/snapshots"), "vm_")).isEmpty();
    }

    /**
     * A VM with its own operating system uses the serial console for logs and terminals, stops by power button, and
     * retains its disk.
     */
    @Test
    void aVmBootsTheDiskThatItsImageHolds() throws Exception {
        String id = "vm_" + String.format("%026d", PID + 2);
        Workloads own = images.disk(id, Files.createDirectories(directory.resolve("disk")));
        server.send(Workloads.vms(NODE, 1, own.vm("own", 1)));
        server.awaitVm(id, 1, "running", BOOT);
        Await.until(
                "greeting", BOOT, () -> lines(id, "logs_" + System.nanoTime()).contains("hello from my own disk"));

        // The NoCloud data that cloud-init would read.
        assertThat(lines(id, "logs_told"))
                .contains("{\"instance-id\":\"" + id + "\",\"local-hostname\":\"own\"}")
                .anyMatch(line -> line.startsWith("{\"version\":1,") && line.contains(own.address() + "/128"));

        assertThat(typed(id, "echo $((6 * 7)) answers\n", "42 answers")).isTrue();

        // The guest survives the agent, and the next agent reconnects the serial console.
        agent.kill();
        server.hellos.clear();
        agent.start();
        Await.until("the agent is back", BOOT, () -> !server.hellos.isEmpty());
        Await.until("console after adoption", BOOT, () -> typed(id, "echo $((6 * 9)) answers\n", "54 answers"));

        server.send(Workloads.vms(
                NODE, 2, new PlannedVm(id, 1, 2, PlannedVm.DesiredState.STOPPED, true, 60, List.of(), null, null)));
        server.awaitVm(id, 1, "stopped", BOOT);
        // The line follows the shell's prompt.
        assertThat(lines(id, "logs_end")).anyMatch(line -> line.endsWith("power button pressed"));
        assertThat(agent.log()).doesNotContain("guest did not stop in time");
        server.send(Workloads.vms(NODE, 3, wanted(id, 1, 3, PlannedVm.DesiredState.DELETED)));
        server.awaitVm(id, 1, "deleted", BOOT);
        assertThat(leftovers(id)).isEmpty();
    }

    /** Types a line and returns whether the answer appears before the console closes. */
    private boolean typed(String id, String text, String answer) {
        FakeServer.ExecCall call = exec(id, "exec_" + System.nanoTime(), true, "/bin/sh");
        call.send(0x01, text.getBytes(StandardCharsets.UTF_8));
        Await.until(
                "answer or end",
                BOOT,
                () -> call.text(0x02).contains(answer) || !call.text(0x11).isEmpty());
        return call.text(0x02).contains(answer);
    }

    private static PlannedVm wanted(String id, int epoch, long generation, PlannedVm.DesiredState state) {
        return new PlannedVm(id, epoch, generation, state, true, 5, List.of("snap_1"), null, null);
    }

    private static PlannedVm with(
            PlannedVm vm,
            long generation,
            List<String> snapshots,
            Kind kind,
            String operation,
            @Nullable String snapshot,
            @Nullable String target) {
        return new PlannedVm(
                vm.vmId(),
                vm.runEpoch(),
                generation,
                vm.desiredState(),
                true,
                5,
                snapshots,
                new PlannedVm.Operation(operation, kind, snapshot, null, target),
                vm.spec());
    }

    private List<String> facts(String id) {
        long before = System.currentTimeMillis() / 1000;
        FakeServer.ExecCall call = exec(
                id,
                "exec_facts_" + id,
                false,
                "/bin/sh",
                "-c",
                "busybox od -An -N16 -tx1 /dev/urandom; cat /proc/sys/kernel/random/boot_id /etc/machine-id"
                        + " /etc/hostname /sys/class/net/eth0/address; busybox date +%s");
        Await.until("exit frame", () -> !call.text(0x11).isEmpty());
        List<String> facts = call.text(0x02).lines().map(String::strip).toList();
        assertThat(facts).hasSize(6);
        assertThat(Long.parseLong(facts.get(5))).isBetween(before - 1, System.currentTimeMillis() / 1000 + 1);
        return facts;
    }
}
