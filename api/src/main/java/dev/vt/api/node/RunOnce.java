package dev.vt.api.node;

/**
 * The contract between server and agent for the instance of a task. The agent starts such a workload at most once,
 * however it exits, and throttles it rather than drop its output.
 */
public final class RunOnce {
    /** The value of {@link WorkloadSpec.Lifecycle#restart}. */
    public static final String POLICY = "once";

    /**
     * Reported with each driver. Older agents treat an unknown policy as {@code always}, so tasks are placed only on
     * nodes with this capability.
     */
    public static final String CAPABILITY = "tasks";

    private RunOnce() {}

    public static boolean appliesTo(WorkloadSpec spec) {
        return POLICY.equals(spec.lifecycle().restart());
    }
}
