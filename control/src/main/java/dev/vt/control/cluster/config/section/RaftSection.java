package dev.vt.control.cluster.config.section;

import dev.vt.control.cluster.config.section.Key.Unit;
import dev.vt.kernel.ByteSize;
import java.time.Duration;

/**
 * Servers and Raft consensus. A single server in direct mode uses only {@code raft.no_leader_wait_seconds}.
 *
 * @param desiredVoters the desired number of voting servers
 * @param compareEvery how often the leader compares the voters with the desired number
 * @param promoteAfterUp how long an observer must be up before it can become a voter
 * @param promoteMaxLag the maximum number of log entries by which an observer may lag and still be promoted
 * @param removeFailedAfter how long a voter must be unreachable before it can lose its vote; it stays a member
 * @param transferWithin the timeout of a leadership transfer
 * @param noLeaderWait how long a write waits for a leader
 * @param electionTimeoutMin the minimum of the randomized election timeout
 * @param electionTimeoutMax the maximum of the randomized election timeout
 * @param heartbeat the interval between the leader's heartbeats; at most half of the minimum election timeout is
 *     used
 * @param snapshotEntries the number of log entries that triggers a snapshot
 * @param snapshotLog the log size that triggers a snapshot
 * @param keptEntries the number of log entries retained after a snapshot
 * @param regionMargin the time that a server with a region adds to both election timeouts, for retransmissions between regions
 * @param leaderRegion the region that holds the leader whenever it has a healthy voter; empty for no preference
 */
public record RaftSection(
        @Key(value = 3, min = 1, max = 7) int desiredVoters,

        @Key(value = 5, min = 1, max = 60, unit = Unit.SECONDS)
        Duration compareEvery,

        @Key(value = 30, max = 3600, unit = Unit.SECONDS) Duration promoteAfterUp,

        @Key(value = 1000, max = 1000000) int promoteMaxLag,

        @Key(value = 600, min = 60, max = 86400, unit = Unit.SECONDS)
        Duration removeFailedAfter,

        @Key(value = 10, min = 1, max = 60, unit = Unit.SECONDS)
        Duration transferWithin,

        @Key(value = 10, min = 1, max = 60, unit = Unit.SECONDS)
        Duration noLeaderWait,

        @Key(value = 800, min = 150, max = 60000, unit = Unit.MS, restart = true)
        Duration electionTimeoutMin,

        @Key(value = 1200, min = 150, max = 120000, unit = Unit.MS, restart = true)
        Duration electionTimeoutMax,

        @Key(value = 400, min = 50, max = 10000, unit = Unit.MS, restart = true)
        Duration heartbeat,

        @Key(value = 10000, min = 100, max = 10000000, restart = true)
        int snapshotEntries,

        @Key(value = 64L << 20, min = 1L << 20, max = 16384L << 20, restart = true)
        ByteSize snapshotLog,

        @Key(value = 10000, max = 10000000, restart = true) int keptEntries,

        @Key(value = 1200, max = 60000, unit = Unit.MS, restart = true)
        Duration regionMargin,

        @Key(words = "", form = "([a-z][a-z0-9-]{0,31})?") String leaderRegion) {}
