package dev.vt.manifest;

import dev.vt.manifest.toml.TomlNode.Table;
import dev.vt.manifest.toml.TomlNode.Text;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validation rules of the keys {@code aliases}, {@code copy} and {@code build} of processes. */
final class StackRules {
    private StackRules() {}

    static void check(Map<String, Table> processes, Findings findings) {
        Set<String> names = new HashSet<>(processes.keySet());
        for (Table table : processes.values()) {
            Fields process = new Fields(table);
            for (Text alias : process.texts("aliases")) {
                if (!names.add(alias.value())) {
                    findings.add(FindingCode.E_DUPLICATE, alias.at(), "a process already has this name or alias");
                }
            }
            for (Fields copy : process.elements("copy")) {
                copy.text("path")
                        .ifPresent(path -> MountPaths.problem(path.value(), List.of())
                                .ifPresent(problem -> findings.add(FindingCode.E_MOUNT_PATH, path.at(), problem)));
            }
            process.any("image")
                    .filter(_ -> process.has("build"))
                    .ifPresent(image -> findings.add(FindingCode.E_VALUE, image.at(), "cannot be combined with build"));
        }
    }
}
