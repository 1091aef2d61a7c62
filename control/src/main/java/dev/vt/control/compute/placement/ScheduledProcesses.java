package dev.vt.control.compute.placement;

import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Owner;
import dev.vt.manifest.CronSchedule;
import dev.vt.manifest.ProcessSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Finds the processes whose desired release gives them a {@code schedule}. Thread-safe. */
public final class ScheduledProcesses {
    /**
     * A process with a schedule.
     *
     * @param envName selects the manifest's overrides
     * @param deployedAt when the release became the desired one
     */
    public record Entry(
            Owner owner,
            String envId,
            String processType,
            String releaseId,
            String envName,
            CronSchedule schedule,
            Duration timeout,
            Instant deployedAt) {}

    private record Row(Owner owner, String processType, String releaseId, String envName, Instant deployedAt) {}

    private static final String SELECT = """
            SELECT e.org_id, e.project_id, e.app_id, g.env_id, g.process_type, g.release_id, g.env_name, d.updated_at
            FROM groups g JOIN env_placement e ON e.env_id = g.env_id
              JOIN env_desired_releases d ON d.env_id = g.env_id AND d.process_type = g.process_type
            WHERE g.release_id IS NOT NULL AND NOT e.deleted AND (:env = '' OR g.env_id = :env)
            ORDER BY g.env_id, g.process_type""";

    private final StateReader state;
    private final EffectiveProcess processes;

    ScheduledProcesses(StateReader state, EffectiveProcess processes) {
        this.state = state;
        this.processes = processes;
    }

    public List<Entry> all() {
        return of("");
    }

    /** Sorted by process type. */
    public List<Entry> of(String envId) {
        return state.read(handle -> handle
                .createQuery(SELECT)
                .bind("env", envId)
                .map((row, context) -> new Row(
                        new Owner(
                                row.getString("org_id"),
                                row.getString("project_id"),
                                row.getString("app_id"),
                                row.getString("env_id")),
                        row.getString("process_type"),
                        row.getString("release_id"),
                        row.getString("env_name"),
                        AggregateRow.instant(row, "updated_at")))
                .list()
                .stream()
                .flatMap(row -> processes
                        .find(handle, row.releaseId, row.envName, row.processType)
                        .flatMap(found -> entry(row, found.process()))
                        .stream())
                .toList());
    }

    private static Optional<Entry> entry(Row row, ProcessSpec process) {
        return Optional.ofNullable(process.schedule())
                .map(schedule -> new Entry(
                        row.owner,
                        Objects.requireNonNull(row.owner.envId()),
                        row.processType,
                        row.releaseId,
                        row.envName,
                        schedule,
                        Duration.ofSeconds(process.scheduleTimeoutSeconds()),
                        row.deployedAt));
    }
}
