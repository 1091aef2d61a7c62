package dev.vt.cli.launch;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.cli.launch.convert.Conversion;
import dev.vt.manifest.ManifestResult;
import dev.vt.manifest.Manifests;
import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.Sizes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What {@code vt launch} reports about a conversion.
 *
 * @param skipped every difference from the source
 * @param lines the labels and texts of the summary
 * @param fields further fields of the JSON output
 */
record LaunchNotes(List<String> skipped, List<Map.Entry<String, String>> lines, Map<String, Object> fields) {
    static final LaunchNotes NONE = new LaunchNotes(List.of(), List.of(), Map.of());

    static LaunchNotes of(Session session, Conversion conversion, @Nullable String hostname) {
        List<Map.Entry<String, String>> lines = new ArrayList<>();
        Map<String, Object> fields = new LinkedHashMap<>();
        conversion.routeLines(hostname).forEach(route -> lines.add(Map.entry("route", route)));
        byte[] text = conversion.manifest("app", "project", null, hostname).getBytes(StandardCharsets.UTF_8);
        if (Manifests.read(text) instanceof ManifestResult.Valid valid) {
            Collection<ProcessSpec> processes =
                    valid.manifest().effective("").processes().values();
            fields.put("memory_bytes", memory(processes.stream()));
            lines.add(Map.entry(
                    "memory",
                    Sizes.text(memory(processes.stream())) + " in all; " + fit(processes, nodeMemory(session))));
        }
        if (!conversion.defaultMemoryProcesses().isEmpty()) {
            lines.add(Map.entry(
                    "memory",
                    "512Mi was chosen for " + String.join(", ", conversion.defaultMemoryProcesses())
                            + "; a process is killed above its limit"));
        }
        List<String> accepted =
                conversion.losses().stream().map(Object::toString).toList();
        fields.put("accepted", accepted);
        accepted.forEach(loss -> lines.add(Map.entry("accepted", loss)));
        conversion.notes().forEach(note -> lines.add(Map.entry("skipped", note)));
        List<String> harmless = new ArrayList<>(conversion.skipped());
        harmless.removeAll(accepted);
        harmless.removeAll(conversion.notes());
        if (session.globals().verbose) {
            harmless.forEach(line -> lines.add(Map.entry("harmless", line)));
        } else if (!harmless.isEmpty()) {
            lines.add(Map.entry("harmless", harmless.size() + " more, which --verbose lists"));
        }
        return new LaunchNotes(conversion.skipped(), lines, fields);
    }

    /** @param nodes the allocatable memory of each active node */
    static String fit(Collection<ProcessSpec> processes, List<Long> nodes) {
        if (nodes.isEmpty()) {
            return "whether it fits is unknown, because you can see no active node";
        }
        long all = nodes.stream().mapToLong(Long::longValue).sum();
        long together = Math.max(
                memory(processes.stream().filter(process -> process.sharesVolumes() || process.servesVolumes())),
                processes.stream()
                        .mapToLong(process -> process.resources().memoryBytes())
                        .max()
                        .orElse(0));
        if (memory(processes.stream()) > all) {
            return "it does not fit into the nodes' " + Sizes.text(all);
        }
        return together > Collections.max(nodes)
                ? "it does not fit, because one node must have " + Sizes.text(together)
                : "it fits into the nodes' " + Sizes.text(all)
                        + ", not counting other workloads and the overhead of VMs";
    }

    private static long memory(Stream<ProcessSpec> processes) {
        return processes
                .mapToLong(process ->
                        process.resources().memoryBytes() * process.scaling().min())
                .sum();
    }

    /** Empty for a user who may not list the nodes. */
    private static List<Long> nodeMemory(Session session) {
        try {
            return session.api().once().list("/v1/nodes", "listing nodes").stream()
                    .filter(node -> node.str("state").equals("active"))
                    .map(node -> node.get("allocatable").number("memory_bytes") >> 20 << 20)
                    .toList();
        } catch (CliException e) {
            if (session.shell().interrupts().raised()) {
                throw e;
            }
            return List.of();
        }
    }
}
