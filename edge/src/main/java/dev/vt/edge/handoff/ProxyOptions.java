package dev.vt.edge.handoff;

import org.jspecify.annotations.Nullable;

/**
 * The first line that the proxy process reads.
 *
 * @param socketName where it listens for the edge's loops
 * @param loops how many will connect
 * @param accessLog path of the request log; null: requests are not logged
 * @param cutAddresses whether that log holds only the network of a client
 * @param routeLimit whether the cluster's limit per route applies
 */
public record ProxyOptions(
        String edgeId,
        String clusterId,
        String socketName,
        int loops,
        @Nullable String accessLog,
        boolean cutAddresses,
        boolean routeLimit) {}
