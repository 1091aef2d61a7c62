package dev.vt.manifest;

import static dev.vt.manifest.FindingCode.E_PROCESS_UNKNOWN;
import static dev.vt.manifest.FindingCode.E_VALUE;

import dev.vt.manifest.toml.TomlNode.Table;
import dev.vt.manifest.toml.TomlNode.Text;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Validation rules of {@code depends_on}. */
final class DependencyRules {
    private final Map<String, Table> processes;
    private final Findings findings;

    DependencyRules(Map<String, Table> processes, Findings findings) {
        this.processes = processes;
        this.findings = findings;
    }

    void check() {
        processes.keySet().forEach(name -> dependencies(name).forEach(dependency -> check(name, dependency)));
    }

    private void check(String name, Text dependency) {
        Table other = processes.get(dependency.value());
        if (other == null) {
            findings.add(
                    E_PROCESS_UNKNOWN,
                    dependency.at(),
                    "no process has this name",
                    dependency.value(),
                    processes.keySet());
        } else if (new Fields(other).has("schedule")) {
            findings.add(E_VALUE, dependency.at(), "this process has a schedule, so it never becomes ready");
        } else if (leadsTo(dependency.value(), name, new HashSet<>())) {
            findings.add(E_VALUE, dependency.at(), "forms a cycle, so " + name + " would never start");
        }
    }

    private boolean leadsTo(String from, String to, Set<String> visited) {
        return from.equals(to)
                || visited.add(from)
                        && dependencies(from).stream().anyMatch(next -> leadsTo(next.value(), to, visited));
    }

    private List<Text> dependencies(String name) {
        Table process = processes.get(name);
        return process == null ? List.of() : new Fields(process).texts("depends_on");
    }
}
