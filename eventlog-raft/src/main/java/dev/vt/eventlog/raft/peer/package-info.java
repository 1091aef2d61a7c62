/**
 * The transport between Raft servers: Ratis's own messages over blocking connections, one call at a time. The latency
 * of a small
 * append is dominated by thread switches, and gRPC added nine of them on the way to a follower and back (ADR 60).
 *
 * <pre>
 * leader    PeerAppender ─ call ─► Peer ─ PeerConnection ══ TLS ══► PeerListener ─► Ratis     follower
 *                        ◄─────────────── response, written by the thread that has synced ─┘
 * </pre>
 *
 * <p>A frame is a four-byte length, one byte, and a Ratis Protobuf message. In a call the byte is the
 * {@link dev.vt.eventlog.raft.peer.PeerCall}; in a response it is 0, or 1 followed by an error text. The first four
 * bytes of a
 * connection identify the protocol and its version.
 */
@NullMarked
package dev.vt.eventlog.raft.peer;

import org.jspecify.annotations.NullMarked;
