/**
 * The browser CLI: the real {@code vt} client, which a server runs in a sandbox for a console user (ADR 181).
 *
 * <pre>
 * browser ─► POST /v1/cli-sessions ─► single-use code                       (on the leader)
 * browser ⇄ CliSocket ⇄ CliSession ⇄ pipes ⇄ vt __prompt in bubblewrap      (on any server)
 *                        │                    └─► Unix socket ─► this server's API port
 *                        └─► OwnApi: redeems the code for a token, and revokes the token at the end
 * </pre>
 *
 * <p>A session lives on the server that holds its WebSocket and is not replicated. That server writes to the log only
 * through its own API, which forwards to the leader.
 *
 * <p><b>Architecture Invariant:</b> the CLI never runs outside the sandbox. Its token travels only on a pipe and in
 * API requests, never to the browser. Session content is never recorded.
 */
@NullMarked
package dev.vt.control.server.browsercli;

import org.jspecify.annotations.NullMarked;
