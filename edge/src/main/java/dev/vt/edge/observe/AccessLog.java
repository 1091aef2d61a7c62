package dev.vt.edge.observe;

import dev.vt.edge.relay.ConnectionObserver;
import dev.vt.edge.relay.ConnectionRecord;
import dev.vt.edge.relay.EndReason;
import dev.vt.edge.relay.HelloKind;
import java.nio.file.Path;
import java.util.HexFormat;

/** Writes one JSON line per connection when it closes. Called by all loops. */
public final class AccessLog implements ConnectionObserver, AutoCloseable {
    private static final HexFormat HEX = HexFormat.of();

    private final JsonLogFile<ConnectionRecord> file;
    private final ConnectionObserver next;

    /**
     * @param truncateAddresses whether only the client's network prefix is written
     * @param next an observer that also receives every event
     */
    public AccessLog(Path file, String edgeId, boolean truncateAddresses, ConnectionObserver next) {
        this.file = new JsonLogFile<>(file, edgeId, truncateAddresses, AccessLog::format);
        this.next = next;
    }

    @Override
    public void accepted(int port) {
        next.accepted(port);
    }

    @Override
    public void refused(int port, EndReason reason) {
        next.refused(port, reason);
    }

    @Override
    public void sniffed(HelloKind hello) {
        next.sniffed(hello);
    }

    @Override
    public void connected(long nanos) {
        next.connected(nanos);
    }

    @Override
    public void connectFailed(boolean timeout) {
        next.connectFailed(timeout);
    }

    @Override
    public void ended(ConnectionRecord connection) {
        next.ended(connection);
        file.add(connection);
    }

    private static void format(JsonLines out, ConnectionRecord c) {
        out.text("connection_id", c.idHigh() == 0 ? "" : HEX.toHexDigits(c.idHigh()) + HEX.toHexDigits(c.idLow()))
                .number("listen_port", c.port())
                .text("route_id", c.routeId())
                .text("sni", c.serverName())
                .client(c.client())
                .text("backend", c.backend())
                .number("retries", c.retries())
                .millis("sniff_ms", c.sniffNanos())
                .millis("connect_ms", c.connectNanos())
                .millis("total_ms", c.totalNanos())
                .number("bytes_received", c.received())
                .number("bytes_sent", c.sent())
                .number("revision", c.revision())
                .text("end", c.end().word());
    }

    @Override
    public void close() {
        file.close();
    }
}
