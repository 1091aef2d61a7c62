package dev.vt.control.apps.secret;

import dev.vt.control.framework.resource.Change;
import dev.vt.manifest.ProcessSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The effect of a new secrets version on the deployed processes. Pure.
 *
 * @param stopped the process types without replicas, including scheduled ones
 * @param changedKeys the secrets that are added, changed or removed; null if the version restarts every process
 */
record SecretRestarts(
        List<ProcessSpec> processes,
        Set<String> stopped,
        @Nullable List<String> changedKeys) {
    private static final int MAX_NAMES = 5;

    /** Returns the process types that restart. */
    List<String> processTypes() {
        return processes.stream()
                .filter(this::affects)
                .map(ProcessSpec::name)
                .filter(name -> !stopped.contains(name))
                .toList();
    }

    /** Returns the lines of the receipt. {@code keys} are the secrets of the new version. */
    List<Change> changes(List<String> keys) {
        List<Change> changes = new ArrayList<>();
        if (changedKeys != null && !processes.isEmpty()) {
            List<String> unused = changedKeys.stream()
                    .filter(keys::contains)
                    .filter(key -> processes.stream().noneMatch(process -> process.usesSecret(key)))
                    .toList();
            if (!unused.isEmpty()) {
                changes.add(new Change(
                        "update",
                        "secret",
                        null,
                        names(unused),
                        "delivered to no process; extend secrets.only in vt.toml and deploy",
                        false));
            }
        }
        for (ProcessSpec process : processes) {
            if (!stopped.contains(process.name())) {
                changes.add(
                        affects(process)
                                ? new Change(
                                        "update", "process", null, process.name(), "restarts" + reason(process), false)
                                : new Change("same", "process", null, process.name(), "keeps running", false));
            }
        }
        return changes;
    }

    private boolean affects(ProcessSpec process) {
        return changedKeys == null || changedKeys.stream().anyMatch(process::usesSecret);
    }

    private String reason(ProcessSpec process) {
        return changedKeys == null
                ? ""
                : " for "
                        + names(changedKeys.stream().filter(process::usesSecret).toList());
    }

    private static String names(List<String> keys) {
        return keys.size() <= MAX_NAMES
                ? String.join(", ", keys)
                : String.join(", ", keys.subList(0, MAX_NAMES)) + " and " + (keys.size() - MAX_NAMES) + " more";
    }
}
