package dev.vt.edge.relay;

/** Receives connection events from the event loops. Implementations must be fast and must not block. */
public interface ConnectionObserver {
    void accepted(int port);

    /** Called for a connection that is refused on accept. It gets no {@link ConnectionRecord}. */
    void refused(int port, EndReason reason);

    /** Called once for each connection to a {@code tls} listener that sent data or timed out. */
    void sniffed(HelloKind hello);

    /** @param nanos from the connect call to the established connection */
    void connected(long nanos);

    void connectFailed(boolean timeout);

    void ended(ConnectionRecord connection);

    /** Returns an observer that ignores all events. */
    static ConnectionObserver none() {
        return new ConnectionObserver() {
            @Override
            public void accepted(int port) {}

            @Override
            public void refused(int port, EndReason reason) {}

            @Override
            public void sniffed(HelloKind hello) {}

            @Override
            public void connected(long nanos) {}

            @Override
            public void connectFailed(boolean timeout) {}

            @Override
            public void ended(ConnectionRecord connection) {}
        };
    }
}
