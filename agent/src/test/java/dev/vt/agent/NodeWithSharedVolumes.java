package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.NodeNetwork;
import dev.vt.api.node.NodePlan;
import dev.vt.api.node.NodePlan.Assignment;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.PlannedVolume.Desired;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.node.WorkloadSpec.Bind;
import dev.vt.images.ImageConfig;
import dev.vt.images.layout.LayoutWriter;
import dev.vt.kernel.Json;
import dev.vt.kernel.SharedVolumes;
import dev.vt.runtime.host.HostCommand;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests shared volumes and bind mounts in real guests, for any driver. */
abstract class NodeWithSharedVolumes extends NodeWithVolumes {
    /** A client boots only after its server. */
    static final Duration TWO_BOOTS = BOOT.multipliedBy(2);

    private static final String SHARED = SharedVolumes.ROOT + "a";
    private static final String PRIVATE = SharedVolumes.ROOT + "b";
    private static final long MEMORY = 192L << 20;
    private static final Bind WWW = new Bind(SHARED, "", "/www", false, false, true);

    private final Set<Assignment> everPlanned = new LinkedHashSet<>();
    private long size = GIB;

    @Test
    void aClientStopsBeforeItsServerAndFindsItsFilesWithTheNext() throws Exception {
        Workloads client = client(2).mounts(mount(B, UUID_B, PRIVATE, false));
        Assignment mounted = with(
                client,
                "web",
                new Bind(PRIVATE, "etc/notes", "/etc/notes", false, true, false),
                new Bind(PRIVATE, "new.db", "/srv/new.db", false, true, false),
                new Bind(SHARED, "", "/view", true, false, true),
                WWW,
                new Bind(PRIVATE, "cache", "/www/var/cache", false, false, false));
        send(holder(1), mounted);
        server.awaitStatus(client.id(), "ready", TWO_BOOTS);
        assertThat(run(client, "cat /www/index /www/var/seed /etc/notes /srv/new.db"))
                .isEqualTo("index\nseed\nnotes\n");
        assertThat(run(client, "echo a > /www/t; mv /www/t /www/a; stat -c %u:%g /www /view/a /srv/new.db"))
                .isEqualTo("1000:1000\n".repeat(3));
        assertThat(run(client, "touch /view/b 2>&1; chown 0 /www/a 2>&1; ls " + SHARED + " 2>&1"))
                .contains("Read-only", "not permitted", "Permission denied");
        assertThat(run(client, "flock /www/a sh -c 'flock -n /www/a true; echo $?'"))
                .isEqualTo("1\n");
        run(client, "echo b | tee /etc/notes /srv/new.db /www/var/cache/b");

        send(
                List.of(new VolumeJob("snap_1", VolumeJob.Kind.SNAPSHOT, A, null, null, null, null, 60)),
                holder(1),
                mounted);
        assertThat(server.awaitJob("snap_1", BOOT).getConsistency()).isEqualTo("application");
        Path snapshot = directory.resolve("data/volumes/snapshots/" + A + "/snap_1.raw");
        assertThat(HostCommand.run(List.of("debugfs", "-R", "stat /a", snapshot.toString())))
                .contains("Size: 2");

        send(mounted);
        server.awaitStatus(writer(1).id(), "stopped", BOOT);
        awaitDetail("server_stopped");
        for (String volume : List.of(A, B)) {
            assertThat(HostCommand.run(List.of("dumpe2fs", "-h", device(volume).toString())))
                    .doesNotContain("needs_recovery");
        }
        size = 2 * GIB;
        send(holder(3), mounted);
        server.awaitStatus(client.id(), "ready", TWO_BOOTS);
        assertThat(run(client, "cat /www/a /www/last /etc/notes /srv/new.db /www/var/cache/b"))
                .isEqualTo("a\nstopped\nb\nb\nb\n");
        assertThat(fileSystemKib(client, "/www")).isGreaterThan(1_900_000);
    }

    @Test
    @Tag("matrix")
    void aClientOutlivesTheAgentButNotItsServer() throws Exception {
        Workloads client = client(2);
        send(holder(1), with(client, "web", WWW));
        server.awaitStatus(client.id(), "ready", TWO_BOOTS);
        agent.kill();
        restartAgent();
        assertThat(run(client, "echo a | dd of=/www/a conv=fsync; cat /www/a")).isEqualTo("a\n");

        Path process = runDir.resolve(driver().equals("qemu") ? "vm" : "container")
                .resolve(writer(1).id())
                .resolve("process");
        ProcessHandle.of(Long.parseLong(Files.readString(process).split(" ", -1)[0]))
                .orElseThrow()
                .destroyForcibly();

        awaitDetail("server_lost");
        server.awaitStatus(client.id(), "ready", TWO_BOOTS);
        assertThat(run(client, "cat /www/a")).isEqualTo("a\n");
    }

    @Test
    @Tag("matrix")
    void twoClientsSeeEachOthersFilesAndLocks() throws Exception {
        Workloads one = client(2).start("snapshot");
        Workloads two = client(3).start("snapshot");
        send(holder(1), with(one, "web", WWW), with(two, "worker", WWW));
        server.awaitStatus(one.id(), "ready", TWO_BOOTS);
        server.awaitStatus(two.id(), "ready", TWO_BOOTS);
        assertThat(run(two, "cat /www/a")).isEmpty();
        run(one, "echo old > /www/a");
        assertThat(run(two, "cat /www/a")).isEqualTo("old\n");
        run(one, "echo new > /www/t; mv /www/t /www/a");
        Await.until("the rename", () -> run(two, "cat /www/a").equals("new\n"));

        startExec(one, "flock /www/a sh -c 'touch /www/held; sleep 600'");
        Await.until("the lock", BOOT, () -> run(two, "ls /www").contains("held"));
        assertThat(run(two, "flock -n /www/a true; echo $?")).isEqualTo("1\n");
        send(holder(1), with(two, "worker", WWW));
        server.awaitStatus(one.id(), "stopped", BOOT);
        assertThat(run(two, "flock -n /www/a true; echo $?")).isEqualTo("0\n");
    }

    private void awaitDetail(String detail) {
        Await.until(
                detail,
                BOOT,
                () -> server.statuses.stream()
                        .anyMatch(status -> status.getDetail().contains(detail)));
    }

    private Workloads client(int number) throws Exception {
        return client(number, "1000:1000", List.of());
    }

    Workloads client(int number, String user, List<Path> extra) throws Exception {
        LayoutWriter content = new LayoutWriter().symlink("/bin/sh", "busybox");
        for (String file : List.of(
                "/bin/busybox", "/usr/bin/flock", "/lib64/ld-linux-x86-64.so.2", "/lib/x86_64-linux-gnu/libc.so.6")) {
            content.file(file, Path.of(file).toRealPath(), 0755);
        }
        content.symlink("/bin/true", "busybox");
        for (Path file : extra) {
            content.file("/extra/" + file.getFileName(), file, 0644);
        }
        for (String file : List.of("/www/index", "/www/var/seed", "/etc/notes")) {
            content.file(file, (Path.of(file).getFileName() + "\n").getBytes(StandardCharsets.UTF_8), 0644);
        }
        List<String> argv = List.of(
                "/bin/sh", "-c", "trap 'sleep 1; echo stopped > /www/last; exit' TERM; while :; do sleep 1; done");
        ImageConfig config = new ImageConfig(
                "linux", "amd64", argv, List.of(), List.of("PATH=/bin:/usr/bin"), "/www", user, null, List.of());
        return images.workload(writer(number).id(), content, config, directory)
                .memory(MEMORY)
                .stopGrace(30);
    }

    /** Its image does not exist. */
    Assignment holder(int number) {
        return with(
                Workloads.of(writer(number).id())
                        .argv(SharedVolumes.SERVER)
                        .memory(MEMORY)
                        .stopGrace(60)
                        .mounts(mount(A, UUID_A, SHARED, false)),
                SharedVolumes.SERVER);
    }

    static Assignment with(Workloads instance, String process, Bind... binds) {
        ObjectNode assignment = (ObjectNode) Json.toTree(instance.running(1));
        assignment
                .put("drain_grace_s", 60)
                .withObjectProperty("workload")
                .put("process_type", process)
                .withObjectProperty("process")
                .set("binds", Json.toTree(binds));
        assignment.withObject("/workload/network").put("address", address(instance));
        return Json.convert(assignment, Assignment.class);
    }

    /** Returns an address in the node's block. The packet filter takes the default one for that of a host. */
    static String address(Workloads instance) {
        return instance.address().replace("::", ":101::");
    }

    void send(Assignment... instances) {
        send(List.of(), instances);
    }

    /** The environment forbids other traffic between its instances. A stopping instance remains one of its members. */
    private void send(List<VolumeJob> jobs, Assignment... instances) {
        List<PlannedVolume> volumes =
                List.of(volume(A, UUID_A, size, Desired.CREATE), volume(B, UUID_B, GIB, Desired.CREATE));
        ObjectNode plan = (ObjectNode) Json.toTree(Workloads.plan(NODE, ++cursor, true, volumes, jobs, instances));
        everPlanned.addAll(List.of(instances));
        List<NodeNetwork.Member> members = everPlanned.stream()
                .map(Assignment::workload)
                .map(spec -> new NodeNetwork.Member(
                        spec.instanceId(), spec.processType(), spec.network().address(), true, List.of(), null, null))
                .toList();
        plan.withObjectProperty("network")
                .putArray("environments")
                .addObject()
                .put("env_id", "env_1")
                .put("label", "prod.app.org")
                .put("internal", false)
                .put("egress", false)
                .set("members", Json.toTree(members));
        server.send(Json.convert(plan, NodePlan.class));
    }
}
