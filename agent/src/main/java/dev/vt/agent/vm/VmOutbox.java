package dev.vt.agent.vm;

import dev.vt.agent.diskjob.JobReport;

/** Delivers VM statuses and disk operation results to the servers, resending until one acknowledges. Thread-safe. */
public interface VmOutbox {
    /** @param onAcknowledged called once when a server has stored this status or a newer one of the VM */
    void report(VmReport report, Runnable onAcknowledged);

    /** @param onAcknowledged called once when a server has stored it */
    void report(JobReport report, Runnable onAcknowledged);
}
