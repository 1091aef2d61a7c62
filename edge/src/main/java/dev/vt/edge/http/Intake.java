package dev.vt.edge.http;

import dev.vt.edge.handoff.ClosedConnection;
import dev.vt.edge.handoff.Handoff;
import dev.vt.os.Errno;
import dev.vt.os.MessageSockets;
import dev.vt.os.NativeBuffer;
import io.netty.channel.IoEvent;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandle;
import io.netty.channel.epoll.EpollIoOps;
import io.netty.channel.unix.FileDescriptor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Receives client sockets from one loop of the edge and reports when they are closed. Runs on its {@link ProxyLoop}. */
final class Intake implements EpollIoHandle {
    private static final Logger log = LoggerFactory.getLogger(Intake.class);
    private static final int MAX_READS = 16;
    /** Reports are batched, so that the edge wakes up once for many connections. */
    private static final long REPORT_DELAY_MILLIS = 20;

    private final ProxyLoop loop;
    private final FileDescriptor socket;
    private final MessageSockets sockets = new MessageSockets();
    private final NativeBuffer in = new NativeBuffer(Handoff.MAX_BYTES);
    private final NativeBuffer out = new NativeBuffer(Handoff.MAX_BYTES);
    private final List<ClosedConnection> unreported = new ArrayList<>();
    private boolean closed;

    Intake(ProxyLoop loop, int fd) {
        this.loop = loop;
        this.socket = new FileDescriptor(fd);
    }

    /** May be called by any thread except the loop's. */
    void start() {
        loop.executor().register(this).syncUninterruptibly().getNow().submit(EpollIoOps.EPOLLIN);
    }

    @Override
    public FileDescriptor fd() {
        return socket;
    }

    @Override
    public void handle(IoRegistration registration, IoEvent event) {
        for (int i = 0; i < MAX_READS; i++) {
            int count = sockets.receive(socket.intValue(), in);
            if (count == -Errno.EAGAIN) {
                return;
            }
            if (count <= 0) {
                registration.cancel();
                close();
                return;
            }
            ByteBuffer message = in.bytes().clear().limit(count);
            switch (Handoff.read(message)) {
                case Handoff.Open open -> open(open, sockets.receivedDescriptor(), message);
                case Handoff.Reset(long token) -> {
                    ClientConnection connection = loop.connections().get(token);
                    if (connection != null) {
                        connection.reset();
                    }
                }
            }
        }
    }

    private void open(Handoff.Open open, int fd, ByteBuffer firstBytes) {
        if (fd == MessageSockets.NO_DESCRIPTOR) {
            log.debug("client socket dropped: no free file descriptor");
            report(new ClosedConnection(open.token(), 0, 0));
            return;
        }
        ClientChannel channel = new ClientChannel(fd);
        ClientConnection connection = new ClientConnection(loop, channel, open);
        loop.connections().put(open.token(), connection);
        channel.closeFuture().addListener(done -> {
            loop.connections().remove(open.token());
            report(connection.totals());
        });
        connection.start(firstBytes);
    }

    private void report(ClosedConnection connection) {
        if (unreported.isEmpty()) {
            scheduleReports();
        }
        unreported.add(connection);
    }

    private void scheduleReports() {
        loop.executor().schedule(this::sendReports, REPORT_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void sendReports() {
        while (!unreported.isEmpty() && !closed) {
            List<ClosedConnection> batch =
                    unreported.subList(0, Math.min(unreported.size(), ClosedConnection.MAX_PER_MESSAGE));
            ByteBuffer message = out.bytes().clear();
            batch.forEach(connection -> connection.write(message));
            if (sockets.send(socket.intValue(), out, message.position(), MessageSockets.NO_DESCRIPTOR) < 0) {
                scheduleReports();
                return;
            }
            batch.clear();
        }
    }

    /** Resets all connections, because the edge's loop has disconnected and no longer counts them. */
    @Override
    public void close() {
        if (!closed) {
            closed = true;
            sockets.close(socket.intValue());
            List.copyOf(loop.connections().values()).forEach(ClientConnection::reset);
        }
    }
}
