package dev.vt.agent.volume;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.vt.agent.diskjob.JobResult;
import dev.vt.api.node.VolumeJob;
import org.jspecify.annotations.Nullable;

/**
 * The persisted state of one job, {@code objects/job/<id>.json}. A job that has a record is never started again.
 *
 * @param end the result; absent while the job runs
 * @param acknowledged whether a server has stored the result
 */
@JsonNaming(SnakeCaseStrategy.class)
@JsonInclude(JsonInclude.Include.NON_NULL)
record JobRecord(VolumeJob job, @Nullable JobResult end, boolean acknowledged) {
    static JobRecord started(VolumeJob job) {
        return new JobRecord(job, null, false);
    }

    JobRecord ended(JobResult how) {
        return new JobRecord(job, how, false);
    }

    JobRecord withAcknowledged(boolean heard) {
        return new JobRecord(job, end, heard);
    }

    String id() {
        return job.jobId();
    }
}
