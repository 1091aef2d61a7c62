package dev.vt.control.compute.instance;

import dev.vt.control.apps.desired.DesiredReleases;
import dev.vt.control.compute.workload.EffectiveProcess;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.Owner;
import dev.vt.manifest.CronSchedule;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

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

    private record Row(Owner owner, String envId, String processType, String releaseId, String envName) {}

    private record Scheduled(Row row, CronSchedule schedule, Duration timeout) {}

    private static final String SELECT = """
            SELECT e.org_id, e.project_id, e.app_id, g.env_id, g.process_type, g.release_id, g.env_name
            FROM groups g JOIN env_placement e ON e.env_id = g.env_id
            WHERE g.release_id IS NOT NULL AND NOT e.deleted AND (:all OR g.env_id = ANY(:envs))
            ORDER BY g.env_id, g.process_type""";

    private final StateReader state;
    private final EffectiveProcess processes;

    public ScheduledProcesses(StateReader state, EffectiveProcess processes) {
        this.state = state;
        this.processes = processes;
    }

    public List<Entry> all() {
        return of(EnvSelection.ALL);
    }

    /** Sorted by process type. */
    public List<Entry> of(String envId) {
        return of(EnvSelection.of(Set.of(envId)));
    }

    public List<Entry> of(EnvSelection envs) {
        return state.read(handle -> {
            List<Scheduled> scheduled =
                    envs.bind(handle.createQuery(SELECT)).map((row, context) -> row(row)).list().stream()
                            .flatMap(row -> scheduled(handle, row).stream())
                            .toList();
            Map<String, Instant> deployedAt = DesiredReleases.setAt(
                    handle, scheduled.stream().map(each -> each.row.envId).toList());
            return scheduled.stream()
                    .flatMap(each -> Stream.ofNullable(deployedAt.get(each.row.envId + "/" + each.row.processType))
                            .map(at -> entry(each, at)))
                    .toList();
        });
    }

    private static Row row(ResultSet row) throws SQLException {
        String envId = row.getString("env_id");
        return new Row(
                new Owner(row.getString("org_id"), row.getString("project_id"), row.getString("app_id"), envId),
                envId,
                row.getString("process_type"),
                row.getString("release_id"),
                row.getString("env_name"));
    }

    private Optional<Scheduled> scheduled(Handle handle, Row row) {
        return processes
                .find(handle, row.releaseId, row.envName, row.processType)
                .map(EffectiveProcess.Found::process)
                .flatMap(process -> Optional.ofNullable(process.schedule())
                        .map(schedule ->
                                new Scheduled(row, schedule, Duration.ofSeconds(process.scheduleTimeoutSeconds()))));
    }

    private static Entry entry(Scheduled scheduled, Instant deployedAt) {
        Row row = scheduled.row;
        return new Entry(
                row.owner,
                row.envId,
                row.processType,
                row.releaseId,
                row.envName,
                scheduled.schedule,
                scheduled.timeout,
                deployedAt);
    }
}
