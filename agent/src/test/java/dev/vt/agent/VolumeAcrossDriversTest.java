package dev.vt.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.vt.agent.testing.Workloads;
import dev.vt.api.node.BackupStore;
import dev.vt.api.node.PlannedVolume;
import dev.vt.api.node.PlannedVolume.Desired;
import dev.vt.api.node.VolumeJob;
import dev.vt.api.node.VolumeJob.Kind;
import dev.vt.api.proto.JobCredentialsResponse;
import dev.vt.images.ImageConfig;
import dev.vt.images.layout.LayoutWriter;
import dev.vt.kernel.Json;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.host.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Moves the volume of a PostgreSQL database between containers and VMs. Also needs PostgreSQL and restic. */
class VolumeAcrossDriversTest extends NodeWithVolumes {
    private static final long SIZE = 256L << 20;
    private static final String REPOSITORY = "clu_test/org_1/" + A;
    private static final String SERVER = """
            [ -e /data/db/PG_VERSION ] || initdb -D /data/db --no-sync --no-locale -A trust
            pg_ctl start -D /data/db -t 100 -o "-k /tmp -c listen_addresses= -c shared_buffers=8MB" &&
              exec busybox httpd -f -p 8080
            """;
    private static final String FILES = "cd /data/files; busybox stat -c '%N %a %u:%g %h %s %y' *; busybox md5sum note";

    @Override
    String driver() {
        return "container";
    }

    @Test
    void databaseMovesFromContainerToVmAndThroughABackupToAContainer() throws Exception {
        Path store = Files.createDirectory(directory.resolve("store"));
        server.jobCredentials = JobCredentialsResponse.newBuilder()
                .setRepositoryPassword(ByteString.copyFromUtf8("k".repeat(64)))
                .setStoreJson(ByteString.copyFrom(Json.bytes(new BackupStore(
                        "local", "dir", store.toString(), null, null, null, null, false, null, null, null))))
                .build();
        Workloads image = postgres();
        Workloads container = start(image, 1, volume(A, UUID_A, SIZE, Desired.CREATE));
        sql(container, "create table orders as select generate_series(1, 1000) as id");
        stop(container, present(A));

        switchTo("qemu");
        Workloads vm = start(image, 2, present(A));
        sql(vm, "insert into orders select generate_series(1001, 2000)");
        String files = run(
                vm,
                "busybox mkdir /data/files; cd /data/files; echo from a vm > note; busybox chmod 640 note;"
                        + " busybox ln note hard; busybox ln -s note soft; busybox touch -d '2001-02-03 04:05' note;"
                        + FILES);
        assertThat(files).contains("640 1000:1000 2 10 2001-02-03");
        job(List.of(present(A)), new VolumeJob("snap_1", Kind.SNAPSHOT, A, null, null, null, null, 120), vm.running(1));
        String sha256 = job(
                        List.of(present(A)),
                        new VolumeJob("bak_1", Kind.BACKUP, A, "snap_1", REPOSITORY, null, null, 120),
                        vm.running(1))
                .getPlaintextSha256();
        sql(vm, "insert into orders values (2001)");
        crash(vm);
        assertThat(HostCommand.run(List.of("dumpe2fs", "-h", device(A).toString())))
                .contains("needs_recovery");
        // The next agent may restart the planned instance as a container, which starts the conversion.
        Original crashed = original(A);

        switchTo("container");
        stop(vm, present(A));
        job(
                List.of(present(A), volume(B, UUID_A, SIZE, Desired.RESTORE)),
                new VolumeJob("rst_1", Kind.RESTORE, B, null, REPOSITORY, "bak_1", sha256, 120));
        assertRunsWithoutMountingTheOriginal(image, 3, original(B), "2000", files);
        // The crashed VM's last transaction is only in the journals of ext4 and PostgreSQL.
        assertRunsWithoutMountingTheOriginal(image, 4, crashed, "2001", files);
    }

    /** A hard link to a volume's device from before its conversion. */
    private record Original(String volumeId, Path link, String checksum) {}

    private Original original(String volumeId) throws IOException {
        Path link = Files.createLink(directory.resolve(volumeId), device(volumeId));
        return new Original(volumeId, link, checksum(link));
    }

    private static String checksum(Path file) {
        return HostCommand.run(List.of("sha256sum", file.toString()));
    }

    private void assertRunsWithoutMountingTheOriginal(
            Workloads image, int number, Original original, String orders, String files) {
        String volumeId = original.volumeId();
        Workloads container = start(image, number, present(volumeId));
        assertThat(sql(container, "select count(*) from orders")).isEqualTo(orders);
        assertThat(run(container, FILES)).isEqualTo(files);
        assertThat(HostCommand.run(
                        List.of("losetup", "--associated", device(volumeId).toString())))
                .isNotEmpty();
        assertThat(HostCommand.run(
                        List.of("losetup", "--associated", original.link().toString())))
                .isEmpty();
        stop(container, present(volumeId));
        assertThat(checksum(original.link()))
                .as("a mount would have changed it")
                .isEqualTo(original.checksum());
    }

    /** Kills the agent first, so that it does not restart the VM. */
    private void crash(Workloads vm) throws IOException, InterruptedException {
        agent.kill();
        List<String> process = Files.readAllLines(runDir.resolve("vm/" + vm.id() + "/process"));
        ProcessIdentity.parse(process.get(0), process.get(1).strip()).kill();
        HostCommand.run(List.of("flock", "--timeout", "20", device(A).toString(), "true"));
    }

    private PlannedVolume present(String volumeId) {
        return volume(volumeId, UUID_A, SIZE, Desired.PRESENT);
    }

    private Workloads start(Workloads image, int number, PlannedVolume volume) {
        Workloads instance = writer(number)
                .image(image.repository(), image.digest())
                .memory(256L << 20)
                .mounts(mount(volume.volumeId(), UUID_A, "/data", false));
        plan(List.of(volume), instance.running(1));
        server.awaitStatus(instance.id(), "ready", BOOT);
        return instance;
    }

    private String sql(Workloads in, String statement) {
        return run(in, "psql -h /tmp -At -d postgres -c '" + statement + "'").strip();
    }

    /** Builds an image from the host's PostgreSQL and the libraries that it loads. */
    private Workloads postgres() throws IOException, InterruptedException {
        Path home = list(Path.of("/usr/lib/postgresql")).stream()
                .max(Comparator.naturalOrder())
                .orElseThrow();
        Set<String> programs = new TreeSet<>(Set.of("/bin/busybox"));
        for (String name : List.of(
                "bin/postgres", "bin/initdb", "bin/pg_ctl", "bin/psql", "lib/plpgsql.so", "lib/dict_snowball.so")) {
            String file = home.resolve(name).toString();
            programs.add(file);
            Pattern.compile("/\\S+")
                    .matcher(HostCommand.run(List.of("ldd", file)))
                    .results()
                    .map(MatchResult::group)
                    .forEach(programs::add);
        }
        Path share = Path.of("/usr/share/postgresql").resolve(home.getFileName());
        LayoutWriter content = new LayoutWriter()
                .tree(share, share.toString())
                .file(
                        "/usr/share/zoneinfo/UTC",
                        Path.of("/usr/share/zoneinfo/UTC").toRealPath(),
                        0644)
                .file("/etc/passwd", "app:x:1000:1000::/tmp:/bin/sh\n".getBytes(UTF_8), 0644)
                .symlink("/bin/sh", "busybox")
                .directory("/tmp", 01777);
        for (String file : programs) {
            content.file(file, Path.of(file).toRealPath(), 0755);
        }
        ImageConfig config = new ImageConfig(
                "linux",
                "amd64",
                List.of("/bin/sh", "-c"),
                List.of(SERVER),
                List.of("PATH=/bin:" + home.resolve("bin")),
                "/",
                "app",
                null,
                List.of());
        return images.workload("postgres", content, config, directory);
    }
}
