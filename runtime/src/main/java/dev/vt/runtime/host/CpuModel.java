package dev.vt.runtime.host;

import dev.vt.kernel.Digests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Identifies the host's CPU model and the flags that its kernel lists, which a kernel update can change. It is used
 * where the VMM cannot be asked what the guest sees, and with agents and snapshots that carry no such description.
 */
public final class CpuModel {
    private static final List<String> FIELDS = List.of("vendor_id", "cpu family", "model\t", "stepping", "flags");

    private CpuModel() {}

    /** Returns an id of the first CPU in {@code /proc/cpuinfo}, equal for CPUs with the same model and features. */
    public static String id() {
        // Only the first entry is read: the kernel takes long to produce the whole file on a large host.
        try (Stream<String> lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return id(lines.takeWhile(line -> !line.isBlank()).toList());
        } catch (IOException e) {
            throw new HostException("could not read the CPU's model", e);
        }
    }

    static String id(List<String> lines) {
        String first = lines.stream()
                .takeWhile(line -> !line.isBlank())
                .filter(line -> FIELDS.stream().anyMatch(line::startsWith))
                .collect(Collectors.joining("\n"));
        return Digests.sha256Hex(first.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
    }
}
