package dev.vt.edge.table;

import java.net.InetSocketAddress;

/**
 * One ready instance behind a route.
 *
 * @param sleeps whether it may be asleep. A connect may then be slow, and a probe would wake it.
 */
public record Backend(String instanceId, InetSocketAddress address, BackendState state, boolean sleeps) {}
