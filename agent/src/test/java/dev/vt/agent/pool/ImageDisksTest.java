package dev.vt.agent.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.agent.pool.PoolException.Problem;
import dev.vt.images.disk.DiskException;
import dev.vt.images.disk.DiskFormat;
import dev.vt.runtime.host.HostCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the extraction of boot disks (ADR 146). Needs squashfs-tools-ng, qemu-utils, and root to simulate a full disk.
 */
class ImageDisksTest {
    private static final String VM = "vm_1";
    private static final long ROOM = 64 << 20;
    private static final String SECRET = "root:x:0:0: what everybody on this machine may read, and no guest";

    @TempDir
    Path directory;

    private DirPool pool;
    private ImageDisks disks;
    private Path device;

    @BeforeEach
    void makeDevice() throws Exception {
        pool = DirPool.open("default", directory.resolve("pool"));
        disks = new ImageDisks(pool);
        device = emptyDevice(directory);
    }

    @AfterEach
    void nothingIsLeft() throws Exception {
        try (Stream<Path> drafts = Files.list(directory.resolve("pool/partial"))) {
            assertThat(drafts).isEmpty();
        }
    }

    @Test
    void copiesTheOneDiskOfAnImageAndLeavesItsHoles() throws Exception {
        byte[] disk = disk();
        Path image = image(Map.of("my disk.img", disk));
        assertThat(disks.copy(VM, image, device, ROOM, "bios")).isEqualTo(disk.length);
        assertHolds(device, disk);
        assertThat(disks.copy(VM, image, device, 1 << 20, "bios"))
                .as("does not fit")
                .isEqualTo(disk.length);
    }

    @Test
    void anImageWithoutOnePlainDiskHasNone() throws Exception {
        for (Map<String, byte[]> files :
                List.of(Map.<String, byte[]>of(), Map.of("a", new byte[1], "b", new byte[1]))) {
            Path image = image(files);
            assertThatThrownBy(() -> disks.copy(VM, image, device, ROOM, "bios"))
                    .isInstanceOf(ToolException.class);
        }
    }

    /** Covers the format that distributions publish and other variants that QEMU can write. */
    @Test
    void aDiskInQcow2IsWhatQemuMakesOfIt() throws Exception {
        byte[] disk = disk();
        for (String options : List.of(
                "-c",
                "-c -o compression_type=zstd",
                "-o compat=0.10",
                "-c -o cluster_size=512",
                "-o cluster_size=2M,preallocation=full",
                "-o extended_l2=on,lazy_refcounts=on")) {
            Path target = emptyDevice(Files.createTempDirectory(directory, "target"));
            Path image = image(Map.of("debian.qcow2", Files.readAllBytes(qcow2(disk, options))));
            assertThat(disks.copy(VM, image, target, ROOM, "bios")).as(options).isEqualTo(disk.length);
            assertHolds(target, disk);
            assertThat(Files.getAttribute(target, "unix:uid")).isEqualTo(Files.getAttribute(directory, "unix:uid"));
        }
    }

    @Test
    void otherFormatsAreConvertedInsteadOfCopiedAsRaw() throws Exception {
        byte[] disk = disk();
        Path raw = Files.write(directory.resolve("raw"), disk);
        for (String format : List.of("vmdk", "vhdx")) {
            Path file = directory.resolve(format);
            run("qemu-img", "convert", "-f", "raw", "-O", format, raw.toString(), file.toString());
            Path target = emptyDevice(Files.createTempDirectory(directory, "target"));
            disks.copy(VM, image(Map.of("disk", Files.readAllBytes(file))), target, ROOM, "bios");
            assertHolds(target, disk);
        }
    }

    @Test
    void aDiskThatCannotBootIsRefused() throws Exception {
        byte[] data = disk();
        data[510] = 0;
        assertRefused(data, "no bootable disk");
        assertRefused(Files.readAllBytes(qcow2(data, "")), "no bootable disk");
        Path image = image(Map.of("disk", disk()));
        assertThatThrownBy(() -> disks.copy(VM, image, device, ROOM, "uefi")).hasMessageContaining("no EFI partition");
    }

    /** Zero clusters hide the data below them, and an internal snapshot is not part of the disk. */
    @Test
    void onlyWhatTheDiskHasNowIsUnpacked() throws Exception {
        byte[] disk = disk();
        Path file = qcow2(disk, "");
        run("qemu-img", "snapshot", "-c", "before", file.toString());
        run("qemu-io", "-f", "qcow2", "-c", "write -z 64k 128k", "-c", "write -P 7 2M 64k", file.toString());
        Arrays.fill(disk, 64 << 10, 192 << 10, (byte) 0);
        Arrays.fill(disk, 2 << 20, (2 << 20) + (64 << 10), (byte) 7);
        disks.copy(VM, image(Map.of("disk", Files.readAllBytes(file))), device, ROOM, "bios");
        assertHolds(device, disk);
    }

    @Test
    void aDiskInQcow2ThatIsLargerThanTheVmsIsNotUnpacked() throws Exception {
        byte[] file = Files.readAllBytes(qcow2(disk(), "-c"));
        assertThat(disks.copy(VM, image(Map.of("disk", file)), device, (3 << 20) - 512, "bios"))
                .isEqualTo(3 << 20);
        ByteBuffer.wrap(file).putLong(24, -512);
        assertRefused(file, "damaged");
        assertHolds(device, new byte[0]);
    }

    /** Files on the node never leak into a guest's disk. */
    @Test
    void noOtherFileIsFollowed() throws Exception {
        Path secret = directory.resolve("passwd");
        Files.writeString(secret, SECRET.repeat(1000));
        for (String options : List.of(
                "backing_file=" + secret + ",backing_fmt=raw",
                "compat=0.10,backing_file=" + secret + ",backing_fmt=raw",
                "data_file=" + secret + ",data_file_raw=on")) {
            Path file = directory.resolve("thief.qcow2");
            run("qemu-img", "create", "-q", "-f", "qcow2", "-o", options, file.toString(), "64k");
            // qemu-img has emptied the data file.
            Files.writeString(secret, SECRET.repeat(1000));
            Path unguarded = directory.resolve("unguarded");
            run("qemu-img", "convert", "-O", "raw", file.toString(), unguarded.toString());
            assertThat(Files.readString(unguarded, StandardCharsets.ISO_8859_1)).startsWith(SECRET);

            Path image = image(Map.of("disk", Files.readAllBytes(file)));
            assertThatThrownBy(() -> disks.copy(VM, image, device, ROOM, "bios"))
                    .isInstanceOfSatisfying(
                            DiskException.class, e -> assertThat(e.fix()).contains("make it one file"));
            assertHolds(device, new byte[0]);
        }
    }

    /** A second defence, in case the header check and QEMU ever disagree. */
    @Test
    void theProgramItselfIsToldToFollowNoBackingFile() throws Exception {
        Path secret = directory.resolve("passwd");
        Files.writeString(secret, SECRET.repeat(1000));
        Path file = directory.resolve("thief.qcow2");
        run("qemu-img", "create", "-q", "-f", "qcow2", "-b", secret.toString(), "-F", "raw", file.toString(), "64k");
        new QemuImg("qemu-img").toRaw(new QemuImg.Source(file, DiskFormat.QCOW2), device);
        assertHolds(device, new byte[0]);
    }

    @Test
    void aTruncatedOrDamagedDiskIsRefused() throws Exception {
        byte[] whole = Files.readAllBytes(qcow2(disk(), "-c"));
        assertRefused(Arrays.copyOf(whole, whole.length / 2), "truncated");
        assertRefused(Arrays.copyOf(whole, 200), "truncated");
        assertRefused(Arrays.copyOf(whole, 100), "header");
        assertRefused(changed(whole, header -> header.putInt(4, 1)), "version 1");
        assertRefused(changed(whole, header -> header.putInt(32, 2)), "encrypted");
        assertRefused(changed(whole, header -> header.putLong(72, 1 << 1)), "0x2");
        assertRefused(changed(whole, header -> header.putLong(72, 1L << 63)), "0x8000000000000000");
        // Clusters of 2 GiB, tables of 32 GiB, and missing tables.
        assertRefused(changed(whole, header -> header.putInt(20, 31)), "cluster size");
        assertRefused(changed(whole, header -> header.putInt(36, -1)), "L1 table");
        assertRefused(changed(whole, header -> header.putInt(56, -1)), "eference count table");
        assertRefused(changed(whole, header -> header.putLong(40, 1L << 40)), "damaged");
        byte[] noise = whole.clone();
        new Random(2).nextBytes(noise);
        System.arraycopy(whole, 0, noise, 0, 1 << 16);
        assertRefused(noise, "damaged");
    }

    @Test
    void aNodeWithoutTheProgramSaysWhatToInstall() throws Exception {
        ImageDisks without = new ImageDisks(pool, new QemuImg("qemu-img-that-is-not-here"));
        Path image = image(Map.of("disk", Files.readAllBytes(qcow2(disk(), "-c"))));
        assertThatThrownBy(() -> without.copy(VM, image, device, ROOM, "bios"))
                .isInstanceOf(PoolException.class)
                .hasMessageContaining("install the package qemu-utils");
    }

    @Test
    void aFullDiskIsNotTheImagesFault() throws Exception {
        byte[] disk = disk();
        Path small = Files.createDirectory(directory.resolve("small"));
        run("mount", "-t", "tmpfs", "-o", "size=1M", "tmpfs", small.toString());
        try {
            Path full = emptyDevice(small);
            for (byte[] file : List.of(disk, Files.readAllBytes(qcow2(disk, "-c")))) {
                Path image = image(Map.of("disk", file));
                assertThatThrownBy(() -> disks.copy(VM, image, full, ROOM, "bios"))
                        .isInstanceOfSatisfying(
                                PoolException.class,
                                e -> assertThat(e.problem()).isEqualTo(Problem.POOL_LOW_SPACE));
            }
        } finally {
            run("umount", small.toString());
        }
    }

    private void assertRefused(byte[] file, String why) throws Exception {
        Path image = image(Map.of("disk", file));
        assertThatThrownBy(() -> disks.copy(VM, image, device, ROOM, "bios"))
                .isInstanceOf(DiskException.class)
                .hasMessageContaining(why);
    }

    private static byte[] changed(byte[] file, Consumer<ByteBuffer> change) {
        byte[] copy = file.clone();
        change.accept(ByteBuffer.wrap(copy));
        return copy;
    }

    /** Asserts that the device holds these bytes followed by zeros, and is sparse. */
    private static void assertHolds(Path device, byte[] disk) throws IOException {
        assertThat(Files.size(device)).isEqualTo(ROOM);
        try (InputStream bytes = Files.newInputStream(device)) {
            assertThat(Arrays.equals(bytes.readNBytes(disk.length), disk)).isTrue();
            assertThat(Arrays.equals(bytes.readAllBytes(), new byte[(int) ROOM - disk.length]))
                    .isTrue();
        }
        long taken = Long.parseLong(run("stat", "-c", "%b", device.toString()).strip()) * 512;
        assertThat(taken).isLessThanOrEqualTo(disk.length == 0 ? 0 : (2 << 20) + 65536);
    }

    /** Returns a boot sector without partitions, and 3 MiB in all, in which the second MiB is zero. */
    private static byte[] disk() {
        byte[] disk = new byte[3 << 20];
        new Random(1).nextBytes(disk);
        Arrays.fill(disk, 1 << 20, 2 << 20, (byte) 0);
        disk[510] = 0x55;
        disk[511] = (byte) 0xaa;
        Arrays.fill(disk, 446, 510, (byte) 0);
        return disk;
    }

    private Path qcow2(byte[] disk, String options) throws IOException {
        Path made = Files.createTempDirectory(directory, "made");
        Path raw = Files.write(made.resolve("raw"), disk);
        Path packed = made.resolve("qcow2");
        run(Stream.of(
                        Stream.of("qemu-img", "convert", "-f", "raw", "-O", "qcow2"),
                        Stream.of(options.split(" ")).filter(word -> !word.isEmpty()),
                        Stream.of(raw.toString(), packed.toString()))
                .flatMap(words -> words)
                .toArray(String[]::new));
        return packed;
    }

    private static Path emptyDevice(Path directory) throws IOException {
        Path device = directory.resolve("device");
        try (RandomAccessFile file = new RandomAccessFile(device.toFile(), "rw")) {
            file.setLength(ROOM);
        }
        return device;
    }

    private Path image(Map<String, byte[]> files) throws IOException {
        Path tree = Files.createTempDirectory(directory, "tree");
        Path disk = Files.createDirectory(tree.resolve("disk"));
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            Files.write(disk.resolve(file.getKey()), file.getValue());
        }
        Path image = directory.resolve(tree.getFileName() + ".squashfs");
        run("gensquashfs", "-q", "-D", tree.toString(), image.toString());
        return image;
    }

    private static String run(String... program) {
        return HostCommand.run(List.of(program));
    }
}
