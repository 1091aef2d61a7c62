package dev.vt.control.compute.instance;

import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.scheduler.deploy.InstanceStart;
import dev.vt.scheduler.deploy.StartCheck;
import dev.vt.scheduler.view.GroupSpec;
import dev.vt.scheduler.view.GroupView;
import dev.vt.scheduler.view.InstanceStatus;
import dev.vt.scheduler.view.Reasons;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Reads the instances that {@link StartCheck} evaluates. */
public final class StartChecks {
    /** Above any number of replicas; bounds the history of a process that has been failing for weeks. */
    private static final int MAX_INSTANCES = 2000;

    private StartChecks() {}

    /** Empty if the group has no desired release. */
    public static Optional<StartCheck> read(Handle handle, GroupView group) {
        GroupSpec spec = group.spec();
        if (spec == null) {
            return Optional.empty();
        }
        return Optional.of(new StartCheck(
                spec.rollout(),
                spec.restart(),
                handle.createQuery("""
                        SELECT s.*, d.created_at AS allocated_at,
                          CASE WHEN d.desired_state <> 'running' THEN d.desired_since END AS replaced_at
                        FROM instances_desired d JOIN instances_status s ON s.id = d.id
                        WHERE d.env_id = :env AND d.process_type = :process AND d.group_spec_hash = :hash
                          AND (d.desired_state = 'running' OR d.desired_reason = :failed)
                        ORDER BY d.desired_state = 'running' DESC, d.id DESC LIMIT :limit""")
                        .bind("env", group.key().envId())
                        .bind("process", group.key().processType())
                        .bind("hash", spec.hash())
                        .bind("failed", Reasons.INSTANCE_FAILED)
                        .bind("limit", MAX_INSTANCES)
                        .map((row, context) -> instance(row))
                        .list()));
    }

    private static InstanceStart instance(ResultSet row) throws SQLException {
        return new InstanceStart(
                row.getString("id"),
                InstanceStatus.of(row.getString("status")),
                Objects.requireNonNullElse(row.getString("reason_code"), ""),
                Objects.requireNonNullElse(row.getString("detail"), ""),
                row.getInt("restart_count"),
                row.getObject("exit_code", Integer.class),
                AggregateRow.instant(row, "allocated_at"),
                AggregateRow.instant(row, "status_since"),
                AggregateRow.nullableInstant(row, "first_ready_at"),
                AggregateRow.nullableInstant(row, "replaced_at"));
    }
}
