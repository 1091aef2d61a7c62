package dev.vt.control.storage.volumebackup;

import dev.vt.control.cluster.metric.Families;
import dev.vt.control.cluster.metric.ServerMetrics;
import dev.vt.control.cluster.metric.ServerMetrics.Reading;
import dev.vt.control.framework.resource.StateReader;

/** Publishes the unfinished snapshots, backups and restores of volumes as metrics. Thread-safe. */
public final class JobGauges implements Runnable {
    private static final String UNFINISHED = """
            (SELECT 'snapshot' AS job_type, status, created_at FROM snapshots WHERE deleted_at IS NULL
             UNION ALL SELECT 'backup', status, created_at FROM backups WHERE deleted_at IS NULL
             UNION ALL SELECT 'restore', status, created_at FROM restores WHERE deleted_at IS NULL) jobs
            WHERE status IN ('queued', 'running')""";
    private static final String COUNTS =
            "SELECT job_type, status, count(*) FROM " + UNFINISHED + " GROUP BY 1, 2 ORDER BY 1, 2";
    private static final String AGES = "SELECT job_type, extract(epoch FROM now() - min(created_at))::bigint FROM "
            + UNFINISHED + " GROUP BY 1 ORDER BY 1";

    private final ServerMetrics metrics;
    private final StateReader state;

    public JobGauges(ServerMetrics metrics, StateReader state) {
        this.metrics = metrics;
        this.state = state;
    }

    @Override
    public void run() {
        metrics.set(Families.VOLUME_JOBS, state.read(handle -> Reading.query(handle, COUNTS)));
        metrics.set(Families.VOLUME_JOB_AGE, state.read(handle -> Reading.query(handle, AGES)));
    }
}
