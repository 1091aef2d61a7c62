package dev.vt.agent.diskjob;

import java.time.Instant;

/**
 * A job status to send to the servers.
 *
 * @param status {@code running}, {@code succeeded} or {@code failed}
 * @param end {@link JobResult#NONE} while the job runs
 */
public record JobReport(String jobId, String status, JobResult end, Instant reportedAt) {}
