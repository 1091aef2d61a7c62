package dev.vt.agent.pool;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vt.api.node.DiskConversion;
import dev.vt.api.node.DiskConversion.Report;
import dev.vt.images.disk.SparseStream;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.os.DiskFile;
import dev.vt.runtime.host.HostCommand;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Converts files that qemu-img has created. Needs qemu-utils. */
class DiskConverterTest {
    private static final int DISK_BYTES = 3 << 20;

    private record Output(Report last, byte[] file) {}

    @TempDir
    Path directory;

    private Pools pools;
    private Path raw;

    @BeforeEach
    void createDisk() throws Exception {
        pools = new Pools(Map.of("default", directory.resolve("pool")), "node_1", directory, directory);
        byte[] disk = new byte[DISK_BYTES];
        new Random(1).nextBytes(disk);
        Arrays.fill(disk, 446, 2 << 20, (byte) 0);
        // An EFI partition from sector 2048 to the end.
        ByteBuffer.wrap(disk)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(450, (byte) 0xef)
                .putInt(454, 2048)
                .putInt(458, 4096)
                .putShort(510, (short) 0xaa55);
        raw = Files.write(directory.resolve("disk.raw"), disk);
    }

    @AfterEach
    void nothingIsLeft() {
        assertThat(directory.resolve("pool/partial")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "raw",
                "qcow2",
                "qcow2 -c",
                "vmdk -o subformat=monolithicSparse",
                "vmdk -o subformat=streamOptimized",
                "vhdx -o subformat=dynamic,block_size=1M",
                "vpc -o subformat=dynamic,force_size=on",
                "vdi"
            })
    void importsACompleteFileAndRefusesATruncatedOne(String format) throws Exception {
        byte[] file = Files.readAllBytes(converted(format));
        Output output = imported(file);
        assertThat(output.last().failure()).isNull();
        assertThat(output.last().result())
                .isEqualTo(new DiskConversion.Result(output.file().length, DISK_BYTES, null, "uefi"));
        assertHoldsTheDisk(output.file());

        int lastData = file.length - 1024;
        while (file[lastData] == 0) {
            lastData--;
        }
        assertRefused(Arrays.copyOf(file, lastData - 1024), "truncated");
        assertRefused(Arrays.copyOf(file, file.length / 2), "truncated");
    }

    @ParameterizedTest
    @CsvSource({
        "monolithicFlat, converted, VMDK descriptor",
        "twoGbMaxExtentFlat, converted, VMDK descriptor",
        "twoGbMaxExtentSparse, converted, VMDK descriptor",
        "twoGbMaxExtentSparse, converted-s001, one part of a split"
    })
    void refusesAVmdkOfSeveralFiles(String subformat, String file, String cause) throws Exception {
        converted("vmdk -o subformat=" + subformat);
        assertRefused(Files.readAllBytes(directory.resolve(file)), cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"qcow2", "vmdk"})
    void refusesABackingFile(String format) throws Exception {
        Path child = directory.resolve("child");
        run("qemu-img create -q -f " + format + " -b " + converted(format) + " -F " + format + " " + child);
        assertRefused(Files.readAllBytes(child), "has a backing file");
    }

    @Test
    void exportsAnIdleDiskOrASnapshotWithItsChecksum() throws Exception {
        Pool pool = pools.ofRootDisks();
        pool.fill("vm_1", raw, () -> false);
        pool.takeSnapshot("vm_1", "snap_1", () -> false);
        Output idle = convert(new DiskConversion("vm_1", null, false), new byte[0]);
        assertThat(requireNonNull(idle.last().result()).sha256()).isEqualTo(Digests.sha256Hex(idle.file()));
        assertHoldsTheDisk(idle.file());

        Path device = Files.write(pool.device("vm_1").orElseThrow(), new byte[DISK_BYTES]);
        try (DiskFile inUse = DiskFile.write(device)) {
            assertThat(inUse.tryLock()).isTrue();
            Output busy = convert(new DiskConversion("vm_1", null, false), new byte[0]);
            assertThat(requireNonNull(busy.last().failure()).message()).contains("was started");
            assertHoldsTheDisk(convert(new DiskConversion("vm_1", "snap_1", true), new byte[0])
                    .file());
        }
    }

    private void assertHoldsTheDisk(byte[] qcow2) throws Exception {
        run("qemu-img compare -f raw -F qcow2 " + raw + " " + Files.write(directory.resolve("result"), qcow2));
    }

    private void assertRefused(byte[] file, String cause) throws Exception {
        DiskConversion.Failure failure = imported(file).last().failure();
        assertThat(failure).isNotNull();
        assertThat(requireNonNull(failure).message()).contains(cause).doesNotContain("/dev/stdin");
        assertThat(failure.refused()).isTrue();
    }

    private Output imported(byte[] file) throws Exception {
        ByteArrayOutputStream input = new ByteArrayOutputStream();
        SparseStream sparse = new SparseStream(input);
        sparse.write(new ByteArrayInputStream(file));
        sparse.finish();
        return convert(new DiskConversion(null, null, true), input.toByteArray());
    }

    private Output convert(DiskConversion request, byte[] input) throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        new DiskConverter(pools).convert("exec_1", request, new ByteArrayInputStream(input), output);
        byte[] bytes = output.toByteArray();
        for (int from = 0, to = 0; ; to++) {
            if (bytes[to] == '\n') {
                Report report = Json.read(Arrays.copyOfRange(bytes, from, to), Report.class);
                from = to + 1;
                if (report.result() != null || report.failure() != null) {
                    return new Output(report, Arrays.copyOfRange(bytes, from, bytes.length));
                }
            }
        }
    }

    private Path converted(String format) {
        Path file = directory.resolve("converted");
        run("qemu-img convert -f raw -O " + format + " " + raw + " " + file);
        return file;
    }

    private static void run(String command) {
        HostCommand.run(List.of(command.split(" ")));
    }
}
