package dev.vt.simulation.history;

/**
 * One call of one client, with its timing and outcome.
 *
 * @param server the server that was called
 * @param invoked just before it was sent, in nanoseconds since the run started
 * @param returned just after its outcome was known
 */
public record Operation(int client, int server, Call call, long invoked, long returned, Outcome outcome) {
    public Operation {
        if (returned < invoked) {
            throw new IllegalArgumentException("the response precedes the call: " + call);
        }
    }

    public String key() {
        return call.key();
    }

    /** Returns a one-line description. */
    @Override
    public String toString() {
        return "client %d at server %d, %d..%d us: %s -> %s"
                .formatted(client, server, invoked / 1000, returned / 1000, call, outcome);
    }
}
