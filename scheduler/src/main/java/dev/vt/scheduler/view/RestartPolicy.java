package dev.vt.scheduler.view;

/** When the node restarts a workload that has exited. */
public enum RestartPolicy {
    ALWAYS,
    ON_FAILURE,
    NEVER;

    /** @throws IllegalArgumentException if the value is not a policy */
    public static RestartPolicy of(String word) {
        return switch (word) {
            case "always" -> ALWAYS;
            case "on-failure" -> ON_FAILURE;
            case "never" -> NEVER;
            default -> throw new IllegalArgumentException("unknown restart policy: " + word);
        };
    }
}
