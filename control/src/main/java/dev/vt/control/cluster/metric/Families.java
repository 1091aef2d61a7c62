package dev.vt.control.cluster.metric;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Declares every metric family of the server, with its labels. */
public final class Families {
    /** The type of a metric family. */
    public enum Kind {
        COUNTER,
        TIMER,
        GAUGE
    }

    /**
     * A metric family.
     *
     * @param name without the suffix that its kind adds ({@code _total}, {@code _seconds})
     * @param labels the label names, in the order in which values are passed
     */
    public record Family(String name, Kind kind, List<String> labels, String help) {
        public Family {
            labels = List.copyOf(labels);
            if (!LABELS.containsAll(labels)) {
                throw new IllegalArgumentException("labels of " + name + " are not declared: " + labels);
            }
        }

        /** Returns the name as it appears in a scrape. */
        public String exposed() {
            return switch (kind) {
                case COUNTER -> name + "_total";
                case TIMER -> name + "_seconds";
                case GAUGE -> name;
            };
        }
    }

    /** The allowed label names. The set is closed, to keep unbounded values such as ids out of labels. */
    public static final Set<String> LABELS = Set.of(
            "role",
            "result",
            "reason",
            "method",
            "route_template",
            "code",
            "projection",
            "kind",
            "driver",
            "phase",
            "start",
            "pool",
            "state",
            "listener",
            "where",
            "job_type",
            "what",
            "mode",
            "version",
            "feature_level");

    public static final int MAX_SERIES = 200;

    public static final Family HTTP_REQUESTS = counter(
            "vt_http_requests", "HTTP responses by endpoint and status code", "method", "route_template", "code");
    public static final Family HTTP_SECONDS =
            timer("vt_http_request", "HTTP request duration, excluding streams", "method");
    public static final Family GRPC_CALLS = counter("vt_grpc_calls", "Calls to the public gRPC API", "method", "code");
    public static final Family REWRAP_REMAINING = gauge(
            "vt_secret_rewrap_remaining", "Encrypted records that could not be rewrapped with the primary master key");
    public static final Family MASTER_KEY_OK =
            gauge("vt_master_key_ok", "1 if this server had the cluster's master key at start-up");
    public static final Family SECRET_SETS =
            counter("vt_secret_sets", "Requests to change secrets, by outcome", "result");
    public static final Family SECRET_DELIVERY =
            timer("vt_secret_delivery", "Duration of secret requests from nodes, by outcome", "result", "reason");
    public static final Family CERTIFICATE_RENEWALS = counter(
            "vt_certificate_renewals",
            "Certificate renewal requests from nodes and edges, by outcome",
            "kind",
            "result");
    public static final Family LOG_APPEND =
            timer("vt_log_append", "Duration of appends to the log, as seen by callers", "mode", "result");
    public static final Family LOG_REJECTED = counter("vt_log_rejected", "Rejected preconditions", "kind");
    public static final Family APPLY = timer("vt_apply", "Duration of one apply transaction, including its commit");
    public static final Family READ_WAIT =
            timer("vt_read_wait", "Time spent waiting for an event to be applied", "result");
    public static final Family CHAIN_MISMATCH =
            counter("vt_chain_mismatch", "Verifications that found the hash chain broken");
    public static final Family LAST_EVENT = gauge("vt_log_last_event_id", "Id of the newest event");
    public static final Family LOG_BYTES = gauge("vt_log_bytes", "Size of the log on disk");
    public static final Family APPLY_LAG = gauge("vt_apply_lag_entries", "Batches waiting to be applied");
    public static final Family PROJECTION_LAG =
            gauge("vt_projection_lag_events", "Events by which a derived view lags", "projection");
    public static final Family CONSUMER_LAG =
            gauge("vt_consumer_lag_events", "Events by which the slowest consumer lags", "kind");
    public static final Family SIDE_RECORDS = gauge("vt_side_records", "Side records by kind", "kind");
    public static final Family STREAMS_OPEN = gauge("vt_streams_open", "Open streams", "kind");
    public static final Family NODES = gauge("vt_nodes", "Nodes by health", "state");
    public static final Family INSTANCES = gauge(
            "vt_instances",
            "Instances that are not stopped; unknown while their node does not report",
            "state",
            "driver");
    public static final Family PROCESSES_BLOCKED =
            gauge("vt_processes_blocked", "Processes with instances that cannot be scheduled, by reason", "reason");
    public static final Family VMS = gauge("vt_vms", "Standalone VMs by status", "state");
    public static final Family VM_OPERATIONS = gauge(
            "vt_vm_operations", "Operations on standalone VMs, such as snapshots and migrations", "kind", "state");
    public static final Family VM_BACKUPS = counter("vt_vm_backups", "Finished backups of VMs", "result");
    public static final Family VM_BACKUPS_OVERDUE =
            gauge("vt_vm_backups_overdue", "VMs whose backup schedule has missed two backups in a row");
    public static final Family VM_BACKUPS_FAILING =
            gauge("vt_vm_backups_failing", "VMs with a backup schedule whose most recent backup failed");
    public static final Family HA_VMS =
            gauge("vt_ha_vms", "Highly available VMs by the state of their protection", "state");
    public static final Family VM_FAILOVERS =
            counter("vt_vm_failovers", "Restarts of highly available VMs on another node");
    public static final Family NODE_FENCES = counter("vt_node_fences", "Nodes fenced for highly available VMs", "kind");
    public static final Family TASKS = gauge("vt_tasks", "Retained tasks by kind and status", "kind", "state");
    public static final Family DEPLOYS = gauge("vt_deploys", "Deploys and rollbacks by status", "state");
    public static final Family DEPLOY_SECONDS =
            timer("vt_deploy", "Duration of deploys and rollbacks, from request to final status", "result");
    public static final Family EDGES =
            gauge("vt_edges", "Active edges that are connected to or disconnected from this server", "state");
    public static final Family CERTIFICATES = gauge("vt_certificates", "Certificates of HTTP routes by state", "state");
    public static final Family CERTIFICATE_EXPIRY = gauge(
            "vt_certificate_expiry_timestamp_seconds",
            "Earliest expiry of the managed and of the uploaded certificates of HTTP routes, in Unix time",
            "kind");
    public static final Family MACHINE_CERTIFICATE_EXPIRY = gauge(
            "vt_machine_certificate_expiry_timestamp_seconds",
            "When the certificate that identifies this process in the cluster expires, in Unix time");
    public static final Family API_CERTIFICATE_EXPIRY = gauge(
            "vt_api_certificate_expiry_timestamp_seconds",
            "When the certificate for the API's public name expires, in Unix time; absent without one");
    public static final Family CA_EXPIRY =
            gauge("vt_ca_expiry_timestamp_seconds", "When the certificate of the cluster's CA expires, in Unix time");
    public static final Family SERVER_READY = gauge("vt_server_ready", "1 if /readyz reports that the server is ready");
    public static final Family SERVER_LEADER = gauge("vt_server_leader", "1 if this server is the leader");
    public static final Family SERVER_DISK_BYTES = gauge(
            "vt_server_disk_bytes", "Capacity and free bytes of the disk of this server's data directory", "what");
    public static final Family DISKS = gauge(
            "vt_machine_disks",
            "Disks of the data directories of servers and nodes by state: ok, low and full",
            "role",
            "state");
    public static final Family VOLUME_JOBS = gauge(
            "vt_volume_jobs", "Queued and running snapshots, backups and restores of volumes", "job_type", "state");
    public static final Family VOLUME_JOB_AGE =
            gauge("vt_volume_job_age_max_seconds", "Age of the oldest queued or running volume job", "job_type");
    public static final Family POOLS = gauge(
            "vt_pools", "Storage pools by state: ok, filling (a warning), low and degraded (no new volumes)", "state");
    public static final Family POOL_BYTES = gauge(
            "vt_pool_bytes", "Capacity, allocated and free bytes by pool name, summed over all nodes", "pool", "what");
    public static final Family BACKUPS = gauge("vt_backups", "Finished volume backups", "result", "reason");
    public static final Family RESTORES =
            gauge("vt_restores", "Finished volume restores, including drills", "result", "reason");
    public static final Family SNAPSHOT_SECONDS =
            timer("vt_snapshot", "Duration of volume snapshots, from request to completion", "result");
    public static final Family BACKUP_SECONDS =
            timer("vt_backup", "Duration of volume backups, from request to completion", "result");
    public static final Family RESTORE_SECONDS =
            timer("vt_restore", "Duration of volume restores, from request to completion", "result");
    public static final Family BACKUP_BYTES =
            counter("vt_backup_bytes", "Bytes that successful backups read and added to their stores", "what");
    public static final Family BOOT_PHASE = timer(
            "vt_boot_phase",
            "Duration of each phase of the boot that first made an instance ready",
            "driver",
            "phase",
            "start");
    public static final Family VOLUME_ATTACH = timer(
            "vt_volume_attach", "Time that a node took to attach the volumes of a boot, or to refuse them", "result");
    public static final Family BACKUP_STALE_VOLUMES = gauge(
            "vt_backup_stale_volumes",
            "Volumes with backups enabled whose last successful backup is older than 48 h, and than twice their own interval");
    public static final Family CONTROL_PLANE_BACKUP_LAG = gauge(
            "vt_control_plane_backup_lag_seconds",
            "Age of the oldest change of the control plane that is not in the backup store");
    public static final Family BACKUP_AGE =
            gauge("vt_backup_age_max_seconds", "Longest time since a volume's last successful backup");
    public static final Family BACKUP_DRILL_AGE =
            gauge("vt_backup_drill_age_seconds", "Longest time since an org's last successful restore drill");
    public static final Family NODE_STARTS = gauge(
            "vt_node_starts",
            "VM starts by method, and fallbacks to another method, since the agents started",
            "start");
    public static final Family OVERLAY_PEERS =
            gauge("vt_overlay_peers", "Overlay links between nodes, by state", "state");
    public static final Family OVERLAY_HANDSHAKE_AGE =
            gauge("vt_overlay_handshake_age_max_seconds", "Age of the oldest handshake between two nodes");
    public static final Family OVERLAY_RELAYS =
            gauge("vt_overlay_relays", "Pairs of nodes that communicate through a relay node");
    public static final Family OVERLAY_REPAIRS = gauge(
            "vt_overlay_repairs",
            "Repairs of overlay configuration that was changed externally, since the agents started");
    public static final Family OVERLAY_APPLY_ERRORS =
            gauge("vt_overlay_apply_errors", "Failures to configure a node's overlay device, since the agents started");
    public static final Family NET_DROPS =
            gauge("vt_net_drops", "Packets that nodes dropped since their agents started, by rule", "reason");
    public static final Family EGRESS_BYTES =
            gauge("vt_egress_bytes", "Bytes between instances and external hosts, since the agents started", "kind");
    public static final Family EGRESS_FLOWS =
            gauge("vt_egress_flows", "Connections from instances to external hosts, since the agents started");
    public static final Family IPAM_USED =
            gauge("vt_ipam_used_ratio", "Fraction of an address pool that is allocated or in cooldown", "pool");
    public static final Family NETWORK_CONDITIONS = gauge(
            "vt_network_conditions",
            "Network conditions that need an operator's attention; see vt cluster overlay matrix",
            "code");
    public static final Family WORKLOAD_LOG_DROPPED = gauge(
            "vt_workload_log_dropped",
            "Workload log lines that were not stored or not delivered, since the agents started",
            "reason");
    public static final Family SITE_HOSTS = gauge("vt_site_hosts", "Site hosts by status", "state");
    public static final Family SITES = gauge("vt_sites", "Sites by state", "state");
    public static final Family SITE_UPTIME =
            gauge("vt_site_uptime", "Sites by the result of their uptime check", "state");
    public static final Family SITE_JOBS = gauge("vt_site_jobs", "Queued and running site jobs", "state");
    public static final Family SITE_JOB_WAIT =
            timer("vt_site_job_wait", "Time that site jobs were queued before their first attempt");
    public static final Family SITE_JOB_ATTEMPT =
            timer("vt_site_job_attempt", "Duration of the attempts of site jobs, by job type", "kind", "result");
    public static final Family RECONCILE_RUNS = counter("vt_reconcile_runs", "Reconciler runs", "kind", "result");
    public static final Family RECONCILE_SECONDS = timer("vt_reconcile", "Duration of reconciler runs", "kind");
    public static final Family BUILD_INFO =
            gauge("vt_build_info", "The server's version and feature level; always 1", "version", "feature_level");

    private static final Map<String, Family> ALL = all();

    private Families() {}

    private static Map<String, Family> all() {
        Map<String, Family> out = new LinkedHashMap<>();
        for (Family family : List.of(
                HTTP_REQUESTS,
                HTTP_SECONDS,
                GRPC_CALLS,
                CERTIFICATE_RENEWALS,
                REWRAP_REMAINING,
                MASTER_KEY_OK,
                SECRET_SETS,
                SECRET_DELIVERY,
                LOG_APPEND,
                LOG_REJECTED,
                APPLY,
                READ_WAIT,
                CHAIN_MISMATCH,
                LAST_EVENT,
                LOG_BYTES,
                APPLY_LAG,
                PROJECTION_LAG,
                CONSUMER_LAG,
                SIDE_RECORDS,
                STREAMS_OPEN,
                NODES,
                INSTANCES,
                PROCESSES_BLOCKED,
                VMS,
                HA_VMS,
                VM_FAILOVERS,
                NODE_FENCES,
                VM_OPERATIONS,
                VM_BACKUPS,
                VM_BACKUPS_OVERDUE,
                VM_BACKUPS_FAILING,
                TASKS,
                DEPLOYS,
                DEPLOY_SECONDS,
                EDGES,
                CERTIFICATES,
                CERTIFICATE_EXPIRY,
                MACHINE_CERTIFICATE_EXPIRY,
                API_CERTIFICATE_EXPIRY,
                CA_EXPIRY,
                SERVER_READY,
                SERVER_LEADER,
                SERVER_DISK_BYTES,
                DISKS,
                VOLUME_JOBS,
                VOLUME_JOB_AGE,
                POOLS,
                POOL_BYTES,
                BACKUPS,
                RESTORES,
                SNAPSHOT_SECONDS,
                BACKUP_SECONDS,
                RESTORE_SECONDS,
                BACKUP_BYTES,
                BOOT_PHASE,
                VOLUME_ATTACH,
                BACKUP_STALE_VOLUMES,
                BACKUP_AGE,
                CONTROL_PLANE_BACKUP_LAG,
                BACKUP_DRILL_AGE,
                NODE_STARTS,
                OVERLAY_PEERS,
                OVERLAY_HANDSHAKE_AGE,
                OVERLAY_RELAYS,
                OVERLAY_REPAIRS,
                OVERLAY_APPLY_ERRORS,
                NET_DROPS,
                EGRESS_BYTES,
                EGRESS_FLOWS,
                IPAM_USED,
                NETWORK_CONDITIONS,
                WORKLOAD_LOG_DROPPED,
                SITE_HOSTS,
                SITES,
                SITE_UPTIME,
                SITE_JOBS,
                SITE_JOB_WAIT,
                SITE_JOB_ATTEMPT,
                RECONCILE_RUNS,
                RECONCILE_SECONDS,
                BUILD_INFO)) {
            out.put(family.exposed(), family);
        }
        return out;
    }

    /** Returns all families by their name in a scrape. */
    public static Map<String, Family> exposed() {
        return ALL;
    }

    private static Family counter(String name, String help, String... labels) {
        return new Family(name, Kind.COUNTER, List.of(labels), help);
    }

    private static Family timer(String name, String help, String... labels) {
        return new Family(name, Kind.TIMER, List.of(labels), help);
    }

    private static Family gauge(String name, String help, String... labels) {
        return new Family(name, Kind.GAUGE, List.of(labels), help);
    }
}
