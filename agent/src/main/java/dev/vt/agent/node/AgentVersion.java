package dev.vt.agent.node;

/** The version that the agent reports to servers. */
final class AgentVersion {
    static final String TEXT = "0.1.0";

    private AgentVersion() {}
}
