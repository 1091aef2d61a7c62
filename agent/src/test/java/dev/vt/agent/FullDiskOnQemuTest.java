package dev.vt.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.agent.testing.Await;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.NodePlan.DesiredState;
import dev.vt.api.node.PlannedVolume.Desired;
import dev.vt.runtime.host.HostCommand;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests real microVMs that write to a full host disk. */
@Tag("matrix")
class FullDiskOnQemuTest extends NodeWithVolumes {
    private static final String WRITE =
            "busybox dd if=/dev/urandom bs=1M count=16 | busybox tee /data/%s | busybox md5sum; busybox sync";
    private static final String BOOT_ID = "cat /proc/sys/kernel/random/boot_id";

    private Path disk;

    @Override
    @AfterEach
    void stop() throws Exception {
        super.stop();
        if (disk != null) {
            HostCommand.run(List.of("umount", "--lazy", disk.toString()));
        }
    }

    /** The disk with all of the node's data fills up twice. The second time, the agent is killed meanwhile. */
    @Test
    void aGuestWaitsWhileItsNodesDiskIsFullAndLosesNothing() throws Exception {
        mountSmallDisk("data");
        Workloads one = readyWithoutHealthCheck();
        String boot = run(one, BOOT_ID);

        leaveFree(1 << 20);
        CompletableFuture<String> sum = CompletableFuture.supplyAsync(() -> run(one, WRITE.formatted("first")));
        awaitWaits(1);
        assertThat(sum).isNotDone();
        leaveFree(8 * GIB);
        String written = sum.join();
        Await.until("it has room", BOOT, () -> agent.log().contains("vm resumed after the host's disk was full"));

        leaveFree(1 << 20);
        startExec(one, WRITE.formatted("second"));
        awaitWaits(2);
        agent.kill();
        restartAgent();
        awaitWaits(3);
        leaveFree(8 * GIB);
        Await.until(
                "its channel is open again", BOOT, () -> run(one, "echo open").equals("open\n"));
        assertThat(run(one, "echo more > /data/x && busybox sync && " + BOOT_ID))
                .isEqualTo(boot);

        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)));
        server.awaitVolume(A, "available", BOOT);
        String check = "e2fsck -fn $0 > /dev/null 2>&1 && debugfs -R 'cat /first' $0 2> /dev/null | md5sum";
        assertThat(HostCommand.run(List.of("sh", "-c", check, device(A).toString())))
                .isEqualToIgnoringNewLines(written);
    }

    /** Only the pool is full, so the agent can still apply plans. */
    @Test
    void aGuestPausedOnAFullDiskStaysPausedWhenSpaceIsFreed() throws Exception {
        mountSmallDisk("data/volumes");
        Workloads one = readyWithoutHealthCheck();
        String boot = run(one, BOOT_ID);
        leaveFree(1 << 20);
        CompletableFuture<String> sum = CompletableFuture.supplyAsync(() -> run(one, WRITE.formatted("first")));
        awaitWaits(1);

        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)), one.desired(2, DesiredState.PAUSED));
        server.awaitStatus(one.id(), "paused", BOOT);
        long used = bytesUsed(A);
        leaveFree(8 * GIB);
        // Three times the driver's retry interval.
        assertThatThrownBy(() -> sum.get(3, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        assertThat(bytesUsed(A)).isEqualTo(used);

        plan(List.of(volume(A, UUID_A, GIB, Desired.PRESENT)), one.running(3));
        assertThat(sum.join()).isEqualTo(run(one, "busybox md5sum < /data/first"));
        assertThat(run(one, BOOT_ID)).isEqualTo(boot);
    }

    @Test
    void anUnhealthyGuestOnAFullDiskRestartsWithItsSyncedData() throws Exception {
        mountSmallDisk("data/volumes");
        Workloads one = writer(1).mounts(mount(A, UUID_A, "/data", false));
        plan(List.of(volume(A, UUID_A, GIB, Desired.CREATE)), one.running(1));
        String boot = server.awaitStatus(one.id(), "ready", BOOT).getBootId();
        String synced = run(one, WRITE.formatted("first"));

        leaveFree(1 << 20);
        startExec(one, WRITE.formatted("second"));
        awaitWaits(1);
        assertThat(server.awaitStatus(one.id(), "booting", BOOT).getReasonCode())
                .isEqualTo("healthcheck_failed");
        Await.until("its boot ends", BOOT, () -> agent.log().contains("instance ended instance=" + one.id()));
        leaveFree(8 * GIB);

        assertThat(server.awaitStatus(one.id(), "ready", BOOT).getBootId()).isNotEqualTo(boot);
        assertThat(run(one, "busybox md5sum < /data/first")).isEqualTo(synced);
    }

    private Workloads readyWithoutHealthCheck() {
        Workloads one = images.workload(writer(1).id()).mounts(mount(A, UUID_A, "/data", false));
        plan(List.of(volume(A, UUID_A, GIB, Desired.CREATE)), one.running(1));
        server.awaitStatus(one.id(), "ready", BOOT);
        return one;
    }

    private void mountSmallDisk(String at) throws IOException {
        agent.close();
        Path path = Files.createDirectories(directory.resolve(at));
        HostCommand.run(List.of("mount", "-t", "tmpfs", "-o", "size=8G", "tmpfs", path.toString()));
        disk = path;
        restartAgent();
    }

    private void awaitWaits(int times) {
        Await.until(
                "wait " + times,
                BOOT,
                () -> agent.log()
                                .lines()
                                .filter(line -> line.contains("vm is paused until the host's disk has free space"))
                                .count()
                        == times);
    }

    private void leaveFree(long bytes) throws IOException {
        FileStore store = Files.getFileStore(disk);
        long size = store.getTotalSpace() - store.getUnallocatedSpace() + bytes;
        HostCommand.run(List.of("mount", "-o", "remount,size=" + size, disk.toString()));
    }
}
