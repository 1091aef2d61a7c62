package dev.vt.control.cluster.metric;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Every family of the server, with its labels (OB1). */
public final class Families {
    /** How a family is measured. */
    public enum Kind {
        COUNTER,
        TIMER,
        GAUGE
    }

    /**
     * @param name without the suffix that its kind adds ({@code _total}, {@code _seconds})
     * @param labels in the order of their values
     */
    public record Family(String name, Kind kind, List<String> labels, String help) {
        public Family {
            labels = List.copyOf(labels);
            if (!LABELS.containsAll(labels)) {
                throw new IllegalArgumentException("labels of " + name + " are not declared: " + labels);
            }
        }

        /** As it is scraped. */
        public String exposed() {
            return switch (kind) {
                case COUNTER -> name + "_total";
                case TIMER -> name + "_seconds";
                case GAUGE -> name;
            };
        }
    }

    /** The closed set of OB1, and those that state.md §13 and {@code vt_build_info} name. */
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

    public static final Family HTTP_REQUESTS =
            counter("vt_http_requests", "Answers by endpoint and status", "method", "route_template", "code");
    public static final Family HTTP_SECONDS = timer("vt_http_request", "Time to answer, streams left out", "method");
    public static final Family GRPC_CALLS = counter("vt_grpc_calls", "Calls of the public gRPC API", "method", "code");
    public static final Family REWRAP_REMAINING =
            gauge("vt_secret_rewrap_remaining", "Sealed records that could not be wrapped by the primary master key");
    public static final Family MASTER_KEY_OK =
            gauge("vt_master_key_ok", "1 if this server opened the cluster's check value at its start");
    public static final Family SECRET_SETS =
            counter("vt_secret_sets", "Requests to change secrets, by outcome", "result");
    public static final Family SECRET_DELIVERY =
            timer("vt_secret_delivery", "Secrets that nodes asked for, by outcome", "result", "reason");
    public static final Family CERTIFICATE_RENEWALS =
            counter("vt_certificate_renewals", "Renewals that nodes and edges asked for, by outcome", "kind", "result");
    public static final Family LOG_APPEND = timer("vt_log_append", "Appends as callers saw them", "mode", "result");
    public static final Family LOG_REJECTED = counter("vt_log_rejected", "Rejected preconditions", "kind");
    public static final Family APPLY = timer("vt_apply", "One transaction of apply, commit included");
    public static final Family READ_WAIT = timer("vt_read_wait", "Waits for an event to be applied", "result");
    public static final Family CHAIN_MISMATCH =
            counter("vt_chain_mismatch", "Verifications that found the hash chain broken");
    public static final Family LAST_EVENT = gauge("vt_log_last_event_id", "The newest event");
    public static final Family LOG_BYTES = gauge("vt_log_bytes", "The log on disk");
    public static final Family APPLY_LAG = gauge("vt_apply_lag_entries", "Batches that wait to be applied");
    public static final Family PROJECTION_LAG =
            gauge("vt_projection_lag_events", "Events a derived view is behind", "projection");
    public static final Family CONSUMER_LAG =
            gauge("vt_consumer_lag_events", "Events the slowest consumer is behind", "kind");
    public static final Family SIDE_RECORDS = gauge("vt_side_records", "Side records", "kind");
    public static final Family STREAMS_OPEN = gauge("vt_streams_open", "Open streams", "kind");
    public static final Family NODES = gauge("vt_nodes", "Nodes by health", "state");
    public static final Family INSTANCES = gauge("vt_instances", "Instances not stopped", "state", "driver");
    public static final Family POOLS = gauge(
            "vt_pools", "Storage pools: ok, filling (a warning), low and degraded (nothing new is made)", "state");
    public static final Family POOL_BYTES = gauge(
            "vt_pool_bytes",
            "Capacity, allocated and free bytes of the pools of one name on all nodes",
            "pool",
            "what");
    public static final Family BACKUPS = gauge("vt_backups", "Backups of volumes that ended", "result", "reason");
    public static final Family RESTORES =
            gauge("vt_restores", "Restores of volumes that ended, drills among them", "result", "reason");
    public static final Family SNAPSHOT_SECONDS =
            timer("vt_snapshot", "Snapshots of volumes, from the request to their end", "result");
    public static final Family BACKUP_SECONDS =
            timer("vt_backup", "Backups of volumes, from the request to their end", "result");
    public static final Family RESTORE_SECONDS =
            timer("vt_restore", "Restores of volumes, from the request to their end", "result");
    public static final Family BACKUP_BYTES =
            counter("vt_backup_bytes", "What good backups read, and added to their stores", "what");
    public static final Family BOOT_PHASE = timer(
            "vt_boot_phase", "Phases of the boot by which an instance was first ready", "driver", "phase", "start");
    public static final Family VOLUME_ATTACH = timer(
            "vt_volume_attach", "What a node took to make the volumes of a boot ready, or to refuse them", "result");
    public static final Family BACKUP_STALE_VOLUMES =
            gauge("vt_backup_stale_volumes", "Volumes to be backed up whose last good backup is older than 48 h");
    public static final Family BACKUP_AGE =
            gauge("vt_backup_age_max_seconds", "Since the last good backup of the volume where that is longest ago");
    public static final Family BACKUP_DRILL_AGE = gauge(
            "vt_backup_drill_age_seconds", "Since the last good restore drill of the org where that is longest ago");
    public static final Family NODE_STARTS = gauge(
            "vt_node_starts", "How VMs began since their agents did, and what failed and began another way", "start");
    public static final Family OVERLAY_PEERS =
            gauge("vt_overlay_peers", "How nodes see each other over the overlay", "state");
    public static final Family OVERLAY_HANDSHAKE_AGE =
            gauge("vt_overlay_handshake_age_max_seconds", "The oldest handshake between two nodes");
    public static final Family OVERLAY_RELAYS =
            gauge("vt_overlay_relays", "Pairs of nodes that reach each other by a third");
    public static final Family OVERLAY_REPAIRS = gauge(
            "vt_overlay_repairs", "How often nodes put right what others had changed, since their agents started");
    public static final Family OVERLAY_APPLY_ERRORS = gauge(
            "vt_overlay_apply_errors",
            "How often nodes failed to bring their overlay device to what is wanted, since their agents started");
    public static final Family NET_DROPS =
            gauge("vt_net_drops", "Packets that nodes dropped since their agents started, by rule", "reason");
    public static final Family EGRESS_BYTES = gauge(
            "vt_egress_bytes", "Between instances and the outside since the agents of their nodes started", "kind");
    public static final Family EGRESS_FLOWS =
            gauge("vt_egress_flows", "Flows from instances to the outside since the agents of their nodes started");
    public static final Family IPAM_USED =
            gauge("vt_ipam_used_ratio", "Part of a pool of addresses that is taken or cools down", "pool");
    public static final Family NETWORK_CONDITIONS =
            gauge("vt_network_conditions", "What an operator should look at; see vt overlay matrix", "code");
    public static final Family WORKLOAD_LOG_DROPPED = gauge(
            "vt_workload_log_dropped",
            "Lines of workloads that were not stored, or not delivered, since the agents of their nodes started",
            "reason");
    public static final Family RECONCILE_RUNS = counter("vt_reconcile_runs", "Runs of reconcilers", "kind", "result");
    public static final Family RECONCILE_SECONDS = timer("vt_reconcile", "Time of a run", "kind");
    public static final Family BUILD_INFO = gauge("vt_build_info", "Always 1", "version", "feature_level");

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
                RECONCILE_RUNS,
                RECONCILE_SECONDS,
                BUILD_INFO)) {
            out.put(family.exposed(), family);
        }
        return out;
    }

    /** By their name in a scrape. */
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
