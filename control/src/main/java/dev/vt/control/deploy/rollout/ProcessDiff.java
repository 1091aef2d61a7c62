package dev.vt.control.deploy.rollout;

import dev.vt.manifest.ProcessSpec;
import dev.vt.manifest.ProcessSpec.Resources;
import dev.vt.manifest.Sizes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * Describes the differences between two specs of a process type. It shows the names of variables, never their values.
 */
final class ProcessDiff {
    /**
     * The labels of released versions, in their order. The text is part of the plan hash, so this list never changes. A
     * new key follows these under its own name.
     */
    private static final List<String> RELEASED_ORDER = List.of(
            "resources",
            "command",
            "args",
            "schedule",
            "workdir",
            "user",
            "prestart",
            "vars",
            "ports",
            "health",
            "restart",
            "stop",
            "secrets",
            "secrets.env",
            "secrets.files",
            "schedule timeout",
            "scaling",
            "placement",
            "rollout");

    private ProcessDiff() {}

    static String of(ProcessSpec from, ProcessSpec to) {
        List<String> labels = from.settings().changedKeys(to.settings()).stream()
                .map(ProcessDiff::label)
                .distinct()
                .sorted(Comparator.comparingInt(
                        label -> RELEASED_ORDER.contains(label) ? RELEASED_ORDER.indexOf(label) : Integer.MAX_VALUE))
                .toList();
        List<String> parts = new ArrayList<>();
        for (String label : labels) {
            switch (label) {
                case "resources" -> resources(from.resources(), to.resources(), parts);
                case "vars" -> variables(from.vars(), to.vars(), parts);
                case "mounts" -> {
                    // The plan lists attachments as changes of their own.
                    if (!from.binds().equals(to.binds())) {
                        parts.add(label);
                    }
                }
                default -> parts.add(label);
            }
        }
        return String.join(", ", parts);
    }

    /** A table is named as a whole, except for the resources and secrets, whose other keys are named by their paths. */
    private static String label(String path) {
        String key = path.contains(".") ? path.substring(0, path.indexOf('.')) : path;
        return switch (key) {
            case "image" -> "image reference";
            case "resources" -> path.matches("resources\\.(memory|cpu|disk)") ? key : path;
            case "secrets" -> path.equals("secrets.required") ? key : path;
            case "schedule_timeout_seconds" -> "schedule timeout";
            case "deploy" -> "rollout";
            default -> key;
        };
    }

    /** Formats resources, for example {@code 256Mi, 0.5 cpu}. */
    static String size(Resources resources) {
        return Sizes.text(resources.memoryBytes()) + ", " + cpu(resources) + " cpu";
    }

    private static void resources(Resources from, Resources to, List<String> parts) {
        if (from.memoryBytes() != to.memoryBytes()) {
            parts.add("memory " + Sizes.text(from.memoryBytes()) + " -> " + Sizes.text(to.memoryBytes()));
        }
        if (from.cpuMillis() != to.cpuMillis()) {
            parts.add("cpu " + cpu(from) + " -> " + cpu(to));
        }
        if (from.diskBytes() != to.diskBytes()) {
            parts.add("disk " + Sizes.text(from.diskBytes()) + " -> " + Sizes.text(to.diskBytes()));
        }
    }

    private static String cpu(Resources resources) {
        BigDecimal cpu = BigDecimal.valueOf(resources.cpuMillis(), 3).stripTrailingZeros();
        return cpu.toPlainString();
    }

    private static void variables(SortedMap<String, String> from, SortedMap<String, String> to, List<String> parts) {
        List<String> names = new ArrayList<>();
        TreeSet<String> all = new TreeSet<>(from.keySet());
        all.addAll(to.keySet());
        for (String name : all) {
            if (!from.containsKey(name)) {
                names.add("+" + name);
            } else if (!to.containsKey(name)) {
                names.add("-" + name);
            } else if (!from.get(name).equals(to.get(name))) {
                names.add("~" + name);
            }
        }
        if (!names.isEmpty()) {
            parts.add("vars " + String.join(" ", names));
        }
    }
}
