package dev.vt.agent.exec;

/** An exec, port-forward or download session on this node. Thread-safe. */
interface NodeSession {
    /** Runs until the session ends. */
    void run();

    /** Attaches a reconnected client. Returns when it disconnects again or the session ends. */
    void resume(ServerCall call, long receivedBytes);

    /** Ends the session, if it is still open, and sends the reason to the client. */
    void end(String reason);
}
