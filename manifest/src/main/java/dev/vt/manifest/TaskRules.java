package dev.vt.manifest;

import static dev.vt.manifest.FindingCode.E_PROCESS_UNKNOWN;
import static dev.vt.manifest.FindingCode.E_VALUE;

import dev.vt.manifest.toml.TomlNode.Table;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/** Validation rules of release commands and scheduled processes. */
final class TaskRules {
    /** Keys that only apply to instances that keep running. */
    private static final List<String> NOT_WITH_SCHEDULE =
            List.of("ports", "health", "scaling", "restart", "depends_on");

    private final Fields root;
    private final Map<String, Table> processes;
    private final Findings findings;

    TaskRules(Fields root, Map<String, Table> processes, Findings findings) {
        this.root = root;
        this.processes = processes;
        this.findings = findings;
    }

    void check() {
        releaseCommand(root.sub("deploy"));
        processes.values().forEach(process -> schedule(new Fields(process)));
    }

    private void releaseCommand(Fields deploy) {
        requires(deploy, "release_process", "release_command");
        requires(deploy, "release_timeout_seconds", "release_command");
        deploy.text("release_process")
                .filter(name -> !processes.containsKey(name.value()))
                .ifPresent(name -> findings.add(
                        E_PROCESS_UNKNOWN, name.at(), "no process has this name", name.value(), processes.keySet()));
    }

    private void schedule(Fields process) {
        requires(process, "schedule_timeout_seconds", "schedule");
        requires(process, "schedule_timezone", "schedule");
        process.text("schedule_timezone")
                .filter(zone -> !ZoneId.getAvailableZoneIds().contains(zone.value()))
                .ifPresent(zone -> findings.add(
                        E_VALUE,
                        zone.at(),
                        "must be the name of a time zone, such as Europe/Berlin or America/New_York"));
        process.text("schedule").ifPresent(schedule -> {
            try {
                CronSchedule.parse(schedule.value());
            } catch (IllegalArgumentException e) {
                findings.add(E_VALUE, schedule.at(), String.valueOf(e.getMessage()));
            }
            if (MountRules.hasPrivateVolume(root, process)) {
                findings.add(
                        E_VALUE,
                        process.any("mounts").orElseThrow().at(),
                        "a process with a schedule can mount only shared volumes; set shared = true on the volume");
            }
            for (String key : NOT_WITH_SCHEDULE) {
                process.any(key)
                        .ifPresent(value -> findings.add(
                                E_VALUE,
                                value.at(),
                                "does not apply to a process with a schedule, which runs as a task; remove it"));
            }
        });
    }

    private void requires(Fields table, String key, String required) {
        if (!table.has(required)) {
            table.any(key).ifPresent(value -> findings.add(E_VALUE, value.at(), "needs " + required));
        }
    }
}
