/**
 * The servers of the cluster: Raft membership, leadership, feature levels, and maintenance of the log.
 *
 * <pre>
 * first start   cluster.created, server.joined, cluster.leader_changed{epoch 1}, in one batch
 * every start   cluster.leader_changed{epoch n + 1}
 *
 * operator      promote, demote ─► server.eligibility_changed;  remove, leave ─► server.left
 * controller    after changing the Raft group ─► server.promoted, server.demoted
 *               unreachable for too long ─► server.demoted;  state or condition ─► server.state_changed
 * </pre>
 *
 * <p>An operator sets the desired membership, and is refused if it would lose the quorum. The controller then changes
 * the Raft group to match. A server that joins is eligible to vote until it is demoted. {@code server.left} is final:
 * the id is never reused.
 *
 * <p>{@code cluster.recovered} starts the log's next epoch after a restore. It is the only event that may follow a gap
 * in event ids (ADR 64).
 *
 * <p>Each server compares its log with the others' (ADR 24). A server that has diverged stops serving permanently.
 *
 * <p>Every batch of a {@code system} actor carries the leader's epoch as a fence, so that a former leader cannot write.
 * In direct mode, the leader is the server that holds the log's advisory lock.
 */
@NullMarked
package dev.vt.control.cluster.membership;

import org.jspecify.annotations.NullMarked;
