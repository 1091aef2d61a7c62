package dev.vt.edge.http;

import dev.vt.edge.handoff.ChallengeFiles;
import dev.vt.edge.relay.RelaySettings;
import dev.vt.edge.table.RoutingTable;

/**
 * The configuration received from the edge. Immutable; each update replaces it.
 *
 * @param settings the cluster's timeouts and limits for backends
 * @param draining whether clients are asked to close their connections
 */
record ProxyState(
        RoutingTable table,
        RelaySettings settings,
        Certificates certificates,
        ChallengeFiles challengeFiles,
        boolean draining) {}
