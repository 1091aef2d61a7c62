/**
 * The HTTP proxy, a child process of the edge (docs/guides/http-proxy.md). It receives accepted sockets, terminates TLS and forwards
 * requests to backends over HTTP/1.1, or over HTTP/2 if the route says so.
 *
 * <pre>
 *   Intake ──► ClientConnection ──► Http1Client ─┐                  ┌──► LocalResponses (redirect, challenge, error)
 *                               └─► Http2Stream ─┴─► RequestRouter ─┴──► Exchange ──► BackendPool ──► BackendConnection
 * </pre>
 *
 * <p>A client connection, its exchanges and their backend connections all run on one {@code ProxyLoop} and need no locks. Routes and
 * certificates are one immutable {@code ProxyState}, read once per request.
 *
 * <p><b>Architecture Invariant:</b> Netty parses all HTTP, and every message is encoded again: no framing of a client reaches a backend.
 */
@NullMarked
package dev.vt.edge.http;

import org.jspecify.annotations.NullMarked;
