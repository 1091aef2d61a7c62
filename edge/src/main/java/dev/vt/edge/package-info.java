/**
 * The L4 edge: accepts connections, selects a backend by server name or port, and relays bytes.
 *
 * <p>{@link dev.vt.edge.EdgeCommands} is the entry point. {@code edge.sniff} and {@code edge.proxy} parse TLS ClientHellos
 * and PROXY headers, {@code edge.table} holds the routing table, {@code edge.relay} forwards bytes, {@code edge.probe}
 * checks backends, {@code edge.plane} receives tables from the servers, and {@code edge.observe} provides metrics and
 * logs. HTTP routes are served by a child process: {@code edge.http} is that proxy, {@code edge.supervisor} runs it,
 * and {@code edge.handoff} defines the messages between the two.
 *
 * <p><b>Architecture Invariant:</b> an edge with a saved table starts and keeps serving without any server.
 */
@NullMarked
package dev.vt.edge;

import org.jspecify.annotations.NullMarked;
