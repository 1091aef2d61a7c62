package dev.vt.agent.instance;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The lifecycle phase of an instance on this node. Servers see the coarser {@link ReportedStatus}. */
public enum Phase {
    /** Assigned to this node; no work has started. */
    @JsonProperty("allocated")
    ALLOCATED,
    /** The image, secrets, disks and network are being prepared. */
    @JsonProperty("preparing")
    PREPARING,
    /** The VMM is running, and the guest has not reported {@code started} yet. */
    @JsonProperty("booting")
    BOOTING,
    /** The workload is running and has not been healthy yet. */
    @JsonProperty("starting")
    STARTING,
    @JsonProperty("ready")
    READY,
    /** The workload runs and fails its health check. */
    @JsonProperty("unready")
    UNREADY,
    /** Idle and without a VM. The next connection wakes it. */
    @JsonProperty("sleeping")
    SLEEPING,
    /** Paused at the user's request. Standalone VMs only. */
    @JsonProperty("paused")
    PAUSED,
    /** Paused on both nodes of a live migration until the servers decide where it resumes. Standalone VMs only. */
    @JsonProperty("moving")
    MOVING,
    /** Withdrawn from traffic. The stop signal follows once edges have had time to notice. */
    @JsonProperty("draining")
    DRAINING,
    /** The stop signal was sent. */
    @JsonProperty("stopping")
    STOPPING,
    /** Waiting to boot again. */
    @JsonProperty("backoff")
    BACKOFF,
    /** Final, unless the plan changes or the crash loop backoff expires. */
    @JsonProperty("failed")
    FAILED,
    /** Final. The VM has been removed. */
    @JsonProperty("stopped")
    STOPPED;

    /** Returns whether a VM may exist in this phase. */
    public boolean hasVm() {
        return switch (this) {
            case BOOTING, STARTING, READY, UNREADY, PAUSED, MOVING, DRAINING, STOPPING -> true;
            case ALLOCATED, PREPARING, SLEEPING, BACKOFF, FAILED, STOPPED -> false;
        };
    }

    /** Returns whether the guest has reported the workload as started. */
    public boolean isRunning() {
        return this == STARTING || this == READY || this == UNREADY;
    }

    /** Returns whether the VM is paused, so that its guest cannot respond. */
    public boolean isPaused() {
        return this == PAUSED || this == MOVING;
    }

    public boolean isEnding() {
        return this == DRAINING || this == STOPPING;
    }
}
