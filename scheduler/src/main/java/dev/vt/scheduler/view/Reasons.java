package dev.vt.scheduler.view;

/** The reason codes of the scheduler, including those for gaps that are only work in progress. */
public final class Reasons {
    // Why nothing can be placed, in the order of the placement filters.
    public static final String SECRETS_MISSING = "secrets_missing";
    public static final String QUOTA_PREFIX = "org_quota_exceeded:";
    public static final String POLICY_MISSING = "policy_missing";
    public static final String OTHER_NODE_REQUIRED = "other_node_required";
    public static final String OTHER_REGION = "other_region";
    public static final String REGION_UNREACHABLE = "region_unreachable";
    public static final String NO_NODES_ACTIVE = "no_nodes_active";
    public static final String NO_NODE_DRIVER = "no_node_driver";
    public static final String MISSING_PREFIX = "missing:";
    public static final String VOLUME_CONSTRAINTS_INVALID = "volume_constraints_invalid";
    public static final String VOLUME_HOME_NODE_OFFLINE = "volume_home_node_offline";
    public static final String VOLUME_LOCALITY_NO_NODE = "volume_locality_no_node";
    public static final String VOLUME_NOT_READY = "volume_not_ready";
    public static final String VOLUME_MOVING = "volume_moving";
    public static final String VOLUME_IN_USE = "volume_in_use";
    public static final String POOL_UNAVAILABLE = "pool_unavailable";
    public static final String NETWORK_UNAVAILABLE = "network_unavailable";
    public static final String MIGRATION_INCOMPATIBLE = "migration_incompatible";
    public static final String NO_NODE_MATCHES = "no_node_matches";
    public static final String POLICY_VIOLATED = "policy_violated";
    public static final String NO_CAPACITY_MEMORY = "no_capacity_memory";
    public static final String NO_CAPACITY_DISK = "no_capacity_disk";
    public static final String IPAM_EXHAUSTED = "ipam_exhausted";

    // Why a failed instance is not replaced yet.
    public static final String RETRY_BACKOFF = "retry_backoff";
    public static final String ROLLOUT_STALLED = "rollout_stalled";

    // Why desired and actual differ although nothing is wrong.
    public static final String STARTING = "starting";
    public static final String WAITING_FOR_DEPENDENCY = "waiting_for_dependency";
    public static final String ROLLING = "rolling";
    public static final String DRAINING = "draining";
    public static final String DRAIN_FIRST = "drain_first";

    // Why an instance is stopped.
    public static final String SCALE_DOWN = "scale_down";
    public static final String ROLLOUT_REPLACE = "rollout_replace";
    public static final String NODE_DRAINING = "node_draining";
    public static final String NODE_OFFLINE = "node_offline";
    public static final String INSTANCE_FAILED = "instance_failed";
    public static final String ENV_DELETED = "env_deleted";

    // Why an instance failed, when the scheduler determines the reason.
    public static final String STARTUP_TIMEOUT = "startup_timeout";
    public static final String EXITED = "exited";

    public static final String DRAIN_BLOCKED_STATEFUL = "drain_blocked_stateful";

    private Reasons() {}

    /** Whether stopping an instance first can free enough capacity for its successor. */
    public static boolean isCapacityShortage(String reason) {
        return reason.equals(NO_CAPACITY_MEMORY) || reason.equals(NO_CAPACITY_DISK) || reason.startsWith(QUOTA_PREFIX);
    }
}
