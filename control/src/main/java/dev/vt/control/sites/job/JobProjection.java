package dev.vt.control.sites.job;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;
import dev.vt.eventlog.ViewWrites;

/** Maintains the core view {@code jobs}. */
final class JobProjection extends ResourceProjection<JobEvent> {
    JobProjection() {
        super(Job.TYPE, JobEvent.CODEC, 1);
    }

    @Override
    protected void project(JobEvent event, Row row) {
        switch (event) {
            case JobEvent.Queued(var type, var on, var params) ->
                status(row, JobStatus.QUEUED)
                        .set("type", type)
                        .set("target", on.target())
                        .set("host_id", on.hostId())
                        .set("site_id", on.siteId())
                        .set("site_env_id", on.siteEnvId())
                        .set("source_env_id", on.sourceEnvId())
                        .set("requested_by", row.event().actor().id())
                        .set("params", params)
                        .insert();
            case JobEvent.Started(var attempt, var slot, var serverId, var previousState) ->
                status(row, JobStatus.RUNNING)
                        .set("attempt", attempt)
                        .set("slot", slot)
                        .set("server_id", serverId)
                        .set("sequence", row.event().eventId())
                        .set("not_before", null)
                        .setIfPresent("started_at", attempt == 1 ? row.event().occurredAt() : null)
                        .setIfPresent("previous_state", previousState == null ? null : JsonColumns.text(previousState))
                        .update();
            case JobEvent.Requeued(var error, var notBefore, var failures, var interrupted) ->
                status(row, JobStatus.QUEUED)
                        .set("error", JsonColumns.text(error))
                        .set("not_before", notBefore)
                        .set("failures", failures)
                        .set("interrupted", interrupted)
                        .update();
            case JobEvent.Reassigned(var hostId) -> row.set("host_id", hostId).update();
            case JobEvent.CancelRequested() -> row.set("cancel_requested", true).update();
            case JobEvent.Finished(var status, var error, var result, var interrupted) ->
                status(row, status)
                        .set("error", JsonColumns.text(error))
                        .set("result", result)
                        .set("interrupted", interrupted)
                        .set("not_before", null)
                        .set("finished_at", row.event().occurredAt())
                        .update();
            case JobEvent.Pruned() ->
                ViewWrites.of(row.tx())
                        .add(
                                "DELETE FROM jobs WHERE id = ?",
                                row.event().aggregate().id());
        }
    }

    private static Row status(Row row, JobStatus status) {
        return row.set("status", JsonColumns.text(status));
    }
}
