package dev.vt.runtime.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.runtime.HostVolumes;
import dev.vt.runtime.HostVolumes.Conversion;
import dev.vt.runtime.KernelBundle;
import dev.vt.runtime.VmDriverException;
import dev.vt.runtime.VmSpec;
import dev.vt.runtime.VmSpec.Disk;
import dev.vt.runtime.host.HostCommand;
import dev.vt.runtime.testing.KernelBundles;
import dev.vt.runtime.testing.TestCgroups;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Converts, mounts and freezes real file systems. Needs root, crun, runc, Python and a kernel bundle. */
@Tag("slow")
class ContainerVolumesTest {
    private static final Path BUNDLE = KernelBundles.find();
    private static final String ID = "inst_volumes" + ProcessHandle.current().pid();
    private static final String UUID = "aaaaaaaa-0000-4000-8000-000000000001";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @RegisterExtension
    static final TestCgroups CGROUPS = new TestCgroups("volumes");

    @TempDir
    Path directory;

    private ContainerDriver driver;
    private HostVolumes volumes;

    @BeforeEach
    void open() throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
        try (InputStream script = getClass().getResourceAsStream("volume_tree.py")) {
            Files.copy(Objects.requireNonNull(script), directory.resolve("volume_tree.py"));
        }
        open("crun");
    }

    private void open(String runtime) {
        ContainerConfig defaults =
                ContainerConfig.of(directory.resolve("state"), directory.resolve("run"), BUNDLE, true);
        driver = new ContainerDriver(new ContainerConfig(
                defaults.stateDir(),
                defaults.runDir(),
                BUNDLE,
                true,
                defaults.firstUid(),
                CGROUPS.parent(),
                List.of(runtime)));
        volumes = driver.hostVolumes().orElseThrow();
    }

    @AfterEach
    void close() {
        driver.destroy(ID);
        driver.close();
    }

    /** The kernel writes the source and lists both trees, so it is the reference for the converter's reader. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "-b 4096",
                "-b 1024 -g 1024 -N 6000 -O meta_bg,^resize_inode,metadata_csum_seed,orphan_file",
                "-b 1024 -O ^extent,^64bit,^flex_bg"
            })
    void conversionPreservesEveryKindOfFile(String options) throws Exception {
        Path source = ext4("source", "256M", options);
        mounted(source, "create");
        String expected = mounted(source, "list");
        assertThat(expected.lines()).hasSizeGreaterThan(3000);
        String bytes = shell("sha256sum source");
        Path target = ext4("target", "256M", "-b 4096");

        assertThat(volumes.convert(source, target, LIMIT)).isEqualTo(Conversion.DONE);
        assertThat(shell("sha256sum source")).isEqualTo(bytes);
        shell("e2fsck -f -n target");
        assertThat(mounted(target, "list").lines())
                .containsExactlyElementsOf(expected.lines().toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ln / /d/cycle", "sif /d/x block[0] 0", "sif /d/x block[5] 0xfffffff0", "ssv inodes_per_group 0"
            })
    void damagedFileSystemIsReported(String damage) throws Exception {
        shell("mkdir -p files/d; echo data > files/d/x");
        Path source = ext4("source", "16M", "-d files");
        shell("debugfs -w -R '" + damage + "' source");
        assertThat(volumes.convert(source, ext4("target", "16M", ""), LIMIT)).isEqualTo(Conversion.DAMAGED);
    }

    @Test
    void unknownFeaturesAndLackOfSpaceAreReported() throws Exception {
        assertThat(volumes.convert(ext4("inline", "16M", "-O inline_data"), ext4("a", "16M", ""), LIMIT))
                .isEqualTo(Conversion.UNSUPPORTED);
        Path dirty = ext4("dirty", "16M", "");
        shell("debugfs -w -R 'feature needs_recovery' dirty");
        assertThat(volumes.convert(dirty, ext4("b", "16M", ""), LIMIT)).isEqualTo(Conversion.UNSUPPORTED);
        shell("mkdir files; head -c 20M /dev/urandom > files/big");
        assertThat(volumes.convert(ext4("large", "64M", "-d files"), ext4("c", "16M", ""), LIMIT))
                .isEqualTo(Conversion.TARGET_FULL);
    }

    @Test
    void diskThatAVmCouldHaveWrittenIsRefused() {
        Disk persistent = new Disk(ext4("disk", "16M", ""), false, "disk", true);
        VmSpec container = spec(persistent);
        for (VmSpec spec : List.of(container, container.withDisks(List.of(root(), persistent)))) {
            assertThatThrownBy(() -> driver.create(spec)).hasMessageContaining("a VM could have written");
        }
        assertThat(shell("dumpe2fs -h disk")).containsPattern("Mount count: +0");
    }

    @Test
    void volumeWithAnotherUuidIsNotMounted() {
        Path device = ext4("volume", "16M", "-U random");
        assertThatThrownBy(() -> driver.create(spec(volume(device))))
                .isInstanceOfSatisfying(
                        VmDriverException.class, e -> assertThat(e.detail()).isEqualTo("fs_mismatch"));
        assertThat(shell("dumpe2fs -h volume")).containsPattern("Mount count: +0");
    }

    /** A frozen file system has no journal to replay, which shows the state from outside. */
    @ParameterizedTest
    @ValueSource(strings = {"crun", "runc"})
    void freezeEndsByThawAdoptionOrKill(String runtime) throws Exception {
        open(runtime);
        Path device = ext4("volume", "16M", "");
        driver.create(spec(volume(device)));
        driver.start(ID);
        assertThat(volumes.isMounted(ID, device)).isTrue();

        HostVolumes.Frozen frozen = volumes.freeze(ID, device, LIMIT);
        assertThat(shell("dumpe2fs -h volume")).doesNotContain("needs_recovery");
        assertThat(frozen.thaw()).isTrue();
        assertThat(shell("dumpe2fs -h volume")).contains("needs_recovery");

        frozen = volumes.freeze(ID, device, LIMIT);
        open(runtime);
        driver.adopt();
        assertThat(shell("dumpe2fs -h volume")).contains("needs_recovery");
        assertThat(frozen.thaw()).isFalse();

        driver.pause(ID);
        frozen = volumes.freeze(ID, device, LIMIT);
        driver.kill(ID);
        assertThat(frozen.thaw()).isFalse();
        assertThat(volumes.isMounted(ID, device)).isFalse();
        shell("flock --timeout 10 volume true");
    }

    private static Disk root() {
        return new Disk(KernelBundle.file(BUNDLE, "empty.squashfs"), true, "root", false);
    }

    private static Disk volume(Path device) {
        return new Disk(device, VmSpec.Format.RAW, false, "volume", true, 0, new VmSpec.HostMount("/data/a", UUID));
    }

    private VmSpec spec(Disk third) {
        Disk scratch = new Disk(ext4("scratch", "16M", ""), VmSpec.Format.RAW, false, "scratch", true, 16L << 20);
        return new VmSpec(
                ID, "boot_1", BUNDLE, 1, 64L << 20, 100, List.of(root(), scratch, third), List.of(), Map.of());
    }

    private Path ext4(String name, String size, String options) {
        shell("truncate -s %s %s; mke2fs -q -F -t ext4 -U %s %s %s".formatted(size, name, UUID, options, name));
        return directory.resolve(name);
    }

    private String mounted(Path device, String action) {
        return shell(
                "mkdir -p mnt; unshare -m sh -ec 'mount -o loop,noatime %s mnt; python3 volume_tree.py %s mnt; umount mnt'"
                        .formatted(device, action));
    }

    private String shell(String script) {
        return HostCommand.run(List.of("sh", "-ec", "cd " + directory + "; " + script));
    }
}
