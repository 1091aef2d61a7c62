package dev.vt.agent.volume;

import java.time.Instant;

/**
 * A job status to send to the servers.
 *
 * @param status {@code running}, {@code succeeded} or {@code failed}
 * @param end {@link JobEnd#NONE} while the job runs
 */
public record JobReport(String jobId, String status, JobEnd end, Instant reportedAt) {}
