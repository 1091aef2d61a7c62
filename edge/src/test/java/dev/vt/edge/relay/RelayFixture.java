package dev.vt.edge.relay;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vt.edge.relay.RelaySettings.Times;
import dev.vt.edge.table.RoutingTable;
import dev.vt.edge.table.TableCompiler;
import dev.vt.edge.table.Tables;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A relay on {@code ::1} whose records the test reads. */
final class RelayFixture implements AutoCloseable {
    static final InetAddress LOOPBACK = InetAddress.ofLiteral("::1");

    /** For tests of anything but the ClientHello timeout: a client on a busy machine can take longer than the default. */
    static final RelaySettings PATIENT = RelaySettings.standard(LOOPBACK)
            .waiting(new Times(
                    Duration.ofSeconds(20),
                    Times.STANDARD.connect(),
                    Times.STANDARD.connectAll(),
                    Times.STANDARD.tlsIdle(),
                    Times.STANDARD.halfClosedIdle()));

    final Relay relay;
    final BlockingQueue<ConnectionRecord> ended = new LinkedBlockingQueue<>();
    final List<HelloKind> hellos = new CopyOnWriteArrayList<>();
    final List<EndReason> refused = new CopyOnWriteArrayList<>();
    private final TableCompiler compiler = new TableCompiler(Tables.EDGE, Tables.CLUSTER);

    RelayFixture() throws IOException {
        this(RelaySettings.standard(LOOPBACK).withoutClientLimits());
    }

    RelayFixture(RelaySettings settings) throws IOException {
        ConnectionObserver none = ConnectionObserver.none();
        relay = new Relay(settings, new ConnectionObserver() {
            @Override
            public void accepted(int port) {
                none.accepted(port);
            }

            @Override
            public void refused(int port, EndReason reason) {
                refused.add(reason);
            }

            @Override
            public void sniffed(HelloKind hello) {
                hellos.add(hello);
            }

            @Override
            public void connected(long nanos) {
                none.connected(nanos);
            }

            @Override
            public void connectFailed(boolean timeout) {
                none.connectFailed(timeout);
            }

            @Override
            public void ended(ConnectionRecord connection) {
                ended.add(connection);
            }
        });
    }

    RoutingTable apply(Tables tables) {
        RoutingTable table = compiler.compile(tables.build());
        relay.apply(table);
        return table;
    }

    /** The record of the next connection that ends. */
    ConnectionRecord nextEnded() throws InterruptedException {
        ConnectionRecord record = ended.poll(10, TimeUnit.SECONDS);
        if (record == null) {
            throw new AssertionError("no connection ended");
        }
        return record;
    }

    Set<Integer> failedPorts() {
        return relay.failedPorts();
    }

    static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError("not in time");
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    /** Sends the bytes on a new connection, and requires a reset. It can arrive as early as during the connect call. */
    static void assertReset(int port, byte[] bytes) {
        assertThatThrownBy(() -> {
                    try (Socket client = connect(port)) {
                        client.getOutputStream().write(bytes);
                        client.getInputStream().read();
                    }
                })
                .isInstanceOf(SocketException.class)
                .hasMessageMatching(".*(reset|Broken pipe).*");
    }

    static Socket connect(int port) throws IOException {
        Socket socket = new Socket(LOOPBACK, port);
        socket.setSoTimeout(10_000);
        return socket;
    }

    @Override
    public void close() {
        relay.close();
    }
}
