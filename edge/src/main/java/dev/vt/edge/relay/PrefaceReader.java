package dev.vt.edge.relay;

import dev.vt.edge.proxy.Preamble;
import dev.vt.edge.proxy.ProxyHeaderParser;
import dev.vt.edge.sniff.ClientHelloSniffer;
import dev.vt.edge.sniff.Sniffed;
import dev.vt.edge.table.PortTable;
import dev.vt.os.Errno;
import dev.vt.os.ErrnoException;
import dev.vt.os.NativeBuffer;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads what precedes routing: the PROXY header if the peer is a trusted proxy, and the TLS ClientHello on ports that
 * are routed by server name. Used by its connection's loop.
 */
final class PrefaceReader {
    private static final int READ = 1 << 14;

    private final Connection connection;
    private final EventLoop loop;
    private final Side client;
    private final PortTable table;
    private final FirstBytes kept = new FirstBytes();
    private boolean awaitsProxyHeader;
    private @Nullable ClientHelloSniffer sniffer;
    private int received;

    PrefaceReader(Connection connection, EventLoop loop, Side client, PortTable table, boolean awaitsProxyHeader) {
        this.connection = connection;
        this.loop = loop;
        this.client = client;
        this.table = table;
        this.awaitsProxyHeader = awaitsProxyHeader;
    }

    boolean awaitsProxyHeader() {
        return awaitsProxyHeader;
    }

    /** Returns the client bytes not yet sent to a backend, except those still in the loop's buffer. */
    FirstBytes kept() {
        return kept;
    }

    /** Returns the number of bytes received, excluding a completed PROXY header. */
    int received() {
        return received;
    }

    /** Treats the following client bytes as a ClientHello. */
    void expectHello() {
        sniffer = new ClientHelloSniffer(loop.settings().maxSniffBytes());
    }

    /** Reads the available bytes until the connection is routed or rejected. */
    void read() throws ErrnoException {
        while (connection.isReadingPreface() && client.isReadable()) {
            NativeBuffer scratch = loop.scratch();
            int n = loop.sockets().read(client.fd(), scratch, FirstBytes.HEADROOM, READ);
            if (n == -Errno.EAGAIN) {
                client.drained();
                return;
            }
            if (n <= 0) {
                report(HelloKind.EOF);
                connection.reset(n == 0 ? EndReason.EOF : EndReason.CLIENT_RST);
                return;
            }
            if (n < READ && !client.hasPeerFinished()) {
                client.drained();
            }
            received += n;
            if (awaitsProxyHeader) {
                kept.append(scratch.bytes(), FirstBytes.HEADROOM, n);
                readProxyHeader();
            } else {
                sniff(n);
            }
        }
    }

    /** Copies client bytes from the loop's buffer to {@link #kept}. */
    void keep(int fresh) {
        kept.append(loop.scratch().bytes(), FirstBytes.HEADROOM, fresh);
    }

    void timedOut() {
        report(HelloKind.TIMEOUT);
        connection.reset(EndReason.SNIFF_TIMEOUT);
    }

    private void readProxyHeader() throws ErrnoException {
        switch (ProxyHeaderParser.parse(kept.view())) {
            case Preamble.More ignored -> {}
            case Preamble.Bad ignored -> connection.reset(EndReason.BAD_PROXY_HEADER);
            case Preamble.Local(int length) -> endProxyHeader(length);
            case Preamble.Proxied(InetSocketAddress source, InetSocketAddress destination, int length) -> {
                if (connection.isProxied(source, destination)) {
                    endProxyHeader(length);
                } else {
                    connection.reset(EndReason.LIMIT_CLIENT);
                }
            }
        }
    }

    /** Drops the PROXY header. The ClientHello size limit and timeout count from this point. */
    private void endProxyHeader(int length) throws ErrnoException {
        awaitsProxyHeader = false;
        kept.dropFirst(length);
        received = kept.length();
        if (table instanceof PortTable.Tls) {
            kept.copyTo(loop.scratch().bytes(), FirstBytes.HEADROOM);
            kept.clear();
        }
        connection.begin();
        if (connection.isReadingPreface() && received > 0) {
            sniff(received);
        }
    }

    /** @param count the number of client bytes in the loop's buffer */
    private void sniff(int count) throws ErrnoException {
        ClientHelloSniffer reader = sniffer;
        if (reader == null) {
            throw new IllegalStateException("no ClientHello is expected");
        }
        ByteBuffer bytes = loop.scratch().bytes();
        bytes.limit(FirstBytes.HEADROOM + count).position(FirstBytes.HEADROOM);
        Sniffed result = reader.feed(bytes);
        bytes.clear();
        boolean whole = kept.isEmpty() && !(result instanceof Sniffed.More);
        if (!whole) {
            kept.append(loop.scratch().bytes(), FirstBytes.HEADROOM, count);
        }
        decide(result, whole ? count : 0);
    }

    /** @param fresh the number of client bytes in the loop's buffer that have not been copied to {@link #kept} */
    private void decide(Sniffed result, int fresh) throws ErrnoException {
        switch (result) {
            // Acknowledge immediately: the client may wait for the ACK before it sends the rest.
            case Sniffed.More ignored -> loop.sockets().setQuickAck(client.fd(), true);
            case Sniffed.Name(String name, boolean encrypted) -> {
                report(encrypted ? HelloKind.ECH : HelloKind.NAME);
                sniffer = null;
                connection.sniffed(name, ((PortTable.Tls) table).byName().get(name), fresh);
            }
            case Sniffed.NoName ignored -> {
                report(HelloKind.NO_NAME);
                sniffer = null;
                connection.sniffed("", ((PortTable.Tls) table).withoutName().orElse(null), fresh);
            }
            case Sniffed.BadName ignored -> {
                report(HelloKind.BAD_NAME);
                connection.refuseName(EndReason.UNKNOWN_NAME);
            }
            case Sniffed.BadHello ignored -> {
                report(HelloKind.BAD_HELLO);
                connection.refuseName(EndReason.BAD_HELLO);
            }
            case Sniffed.NotTls ignored -> {
                report(HelloKind.NOT_TLS);
                connection.reset(EndReason.NOT_TLS);
            }
            case Sniffed.TooBig ignored -> {
                report(HelloKind.TOO_BIG);
                connection.reset(EndReason.TOO_BIG);
            }
        }
    }

    private void report(HelloKind kind) {
        if (table instanceof PortTable.Tls) {
            loop.observer().sniffed(kind);
        }
    }
}
