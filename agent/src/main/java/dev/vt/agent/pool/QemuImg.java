package dev.vt.agent.pool;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.agent.pool.PoolException.Problem;
import dev.vt.agent.pool.ToolSandbox.Result;
import dev.vt.images.disk.DiskException;
import dev.vt.images.disk.DiskFormat;
import dev.vt.images.disk.DiskHeader;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks and converts untrusted disks with qemu-img in the sandbox. The caller has identified the format with
 * {@link DiskHeader}; the program neither probes it nor follows a backing file. All methods throw {@link DiskException}
 * if the disk is at fault, and {@link PoolException} if this node lacks the free space or the program. Thread-safe.
 */
final class QemuImg {
    /** A file that only the caller uses. */
    record Source(Path file, DiskFormat format) {
        private String options() {
            String backing = format == DiskFormat.QCOW2 || format == DiskFormat.VMDK ? "\"backing\":null," : "";
            return "{\"driver\":\"" + format.driver() + "\"," + backing
                    + "\"file\":{\"driver\":\"file\",\"filename\":\"/dev/stdin\"}}";
        }

        private String argument() {
            return "json:" + options();
        }
    }

    /** The compression of a qcow2 file. Every version of QEMU reads zlib; zstd is faster. */
    enum Compression {
        NONE(),
        ZLIB("-c"),
        ZSTD("-c", "-o", "compression_type=zstd");

        private final List<String> options;

        Compression(String... options) {
            this.options = List.of(options);
        }
    }

    private static final Duration CHECK_LIMIT = Duration.ofMinutes(10);
    private static final Duration CONVERT_LIMIT = Duration.ofHours(6);
    /** The exit codes of {@code qemu-img check} for no errors, leaked clusters only, and a format without checks. */
    private static final List<Integer> CHECK_PASSED = List.of(0, 3, 63);
    /** The exit code if the program is not installed. */
    private static final int MISSING = 127;

    private static final int MAX_CAUSE_LENGTH = 200;
    private static final Pattern PROGRESS = Pattern.compile(" *\\((\\d{1,3})\\.\\d+/100%\\)");
    private static final Pattern EXTENT = Pattern.compile("\"length\": (\\d{1,18}),.*\"offset\": (\\d{1,18})");

    private final ToolSandbox sandbox = new ToolSandbox();
    private final String program;

    /** @param program {@code qemu-img} */
    QemuImg(String program) {
        this.program = program;
    }

    void requireInstalled() throws IOException, InterruptedException {
        installed(sandbox.read(Path.of("/dev/null"), CHECK_LIMIT, List.of(program, "--version")));
    }

    /** Returns the size of the disk in the file. */
    long diskBytes(Source source) throws InterruptedException {
        Result result = installed(
                sandbox.run(source.file(), CHECK_LIMIT, List.of(program, "info", "--output=json", source.argument())));
        if (result.status() != 0) {
            throw damaged(source, result.output());
        }
        JsonNode info;
        try {
            info = Json.parse(
                    result.output().substring(Math.max(0, result.output().indexOf('{'))));
        } catch (IllegalArgumentException e) {
            throw new DiskException(
                    "the " + source.format().label() + " disk has too many internal snapshots or bitmaps",
                    "remove them with qemu-img convert -O qcow2 FILE disk.qcow2",
                    e);
        }
        if (info.has("backing-filename")) {
            throw DiskHeader.hasBackingFile(source.format());
        }
        return info.path("virtual-size").asLong();
    }

    /** Must precede a conversion, which succeeds on a truncated file and reads the missing part as zeros. */
    void check(Source source) throws IOException, InterruptedException {
        Result checked =
                installed(sandbox.run(source.file(), CHECK_LIMIT, List.of(program, "check", source.argument())));
        if (!CHECK_PASSED.contains(checked.status())) {
            throw damaged(source, checked.output());
        }
        // The check accepts a file that ends within its last block, and does not exist for every format.
        AtomicLong end = new AtomicLong();
        Result mapped = sandbox.stream(
                source.file(), null, CHECK_LIMIT, List.of(program, "map", "--output=json", source.argument()), line -> {
                    Matcher extent = EXTENT.matcher(line);
                    if (extent.find()) {
                        end.accumulateAndGet(
                                Long.parseLong(extent.group(1)) + Long.parseLong(extent.group(2)), Math::max);
                    }
                    return line.contains("\"start\"");
                });
        if (mapped.status() != 0) {
            throw damaged(source, mapped.output());
        }
        long length = Files.size(source.file());
        if (source.format() != DiskFormat.RAW && end.get() > length) {
            throw damaged(source, "its data ends at byte " + end + ", but the file has only " + length + " bytes");
        }
    }

    /** Copies the first bytes of the disk to a file. */
    void copyStart(Source source, long bytes, Path target) throws InterruptedException {
        String start = "json:{\"driver\":\"raw\",\"size\":" + bytes + ",\"file\":" + source.options() + "}";
        convert(source, target, List.of("-O", "raw", start, ToolSandbox.TARGET), _ -> {});
    }

    /** Writes the disk to a zeroed device of sufficient size. */
    void toRaw(Source source, Path device) throws InterruptedException {
        String target =
                "json:{\"driver\":\"raw\",\"file\":{\"driver\":\"file\",\"filename\":\"" + ToolSandbox.TARGET + "\"}}";
        convert(source, device, List.of("-n", "--target-is-zero", source.argument(), target), _ -> {});
    }

    /** @param percent receives the progress, on another thread */
    void toQcow2(Source source, Path target, Compression compression, IntConsumer percent) throws InterruptedException {
        List<String> files = List.of("-O", "qcow2", source.argument(), ToolSandbox.TARGET);
        convert(source, target, concat(compression.options, files), percent);
    }

    private void convert(Source source, Path target, List<String> arguments, IntConsumer percent)
            throws InterruptedException {
        Result result = installed(sandbox.stream(
                source.file(), target, CONVERT_LIMIT, concat(List.of(program, "convert", "-p"), arguments), line -> {
                    Matcher progress = PROGRESS.matcher(line);
                    if (progress.matches()) {
                        percent.accept(Integer.parseInt(progress.group(1)));
                    }
                    return progress.matches();
                }));
        if (result.output().contains("error while writing") || result.output().contains("No space left")) {
            throw PoolException.failed("write the converted disk", new IOException(result.output()));
        }
        if (result.status() != 0) {
            throw damaged(source, result.output());
        }
    }

    private static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private Result installed(Result result) {
        if (result.status() == MISSING) {
            throw new PoolException(
                    Problem.DRIVER_ERROR, program + " is not installed: install the package qemu-utils");
        }
        return result;
    }

    private static DiskException damaged(Source source, String output) {
        String cause = output.lines()
                .findFirst()
                .orElse("qemu-img failed")
                .replaceAll("^qemu-img: (Could not open '.*?': )?|^ERROR:? |\\p{C}", "");
        String disk = "the " + source.format().label() + " disk ";
        if (cause.contains("log that needs to be replayed")) {
            return new DiskException(disk + "was not closed cleanly", "repair it: qemu-img check -r all FILE");
        }
        if (source.format() == DiskFormat.VHDX && cause.contains("Operation not supported")) {
            return new DiskException(
                    disk + "has a parent disk or sectors of 4096 bytes", "merge or convert it in Hyper-V first");
        }
        return DiskException.damaged(
                disk + "is damaged or truncated: " + cause.substring(0, Math.min(cause.length(), MAX_CAUSE_LENGTH)));
    }
}
