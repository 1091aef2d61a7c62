package dev.vt.simulation.fault;

/**
 * The server that a fault hits, by role. It is resolved at run time, because a plan cannot know which server will be
 * the leader.
 */
public enum Target {
    LEADER,
    FIRST_FOLLOWER,
    LAST_FOLLOWER
}
