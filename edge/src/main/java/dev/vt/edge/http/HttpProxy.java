package dev.vt.edge.http;

import dev.vt.api.edge.EdgeCertificates;
import dev.vt.api.edge.EdgeTable;
import dev.vt.api.edge.EdgeTableChange;
import dev.vt.edge.handoff.ChallengeFiles;
import dev.vt.edge.handoff.ProxyOptions;
import dev.vt.edge.handoff.ProxyReport;
import dev.vt.edge.handoff.ProxyUpdate;
import dev.vt.edge.probe.BackendProbes;
import dev.vt.edge.relay.RelaySettings;
import dev.vt.edge.table.RoutingTable;
import dev.vt.edge.table.TableCompiler;
import dev.vt.os.ErrnoException;
import dev.vt.os.MessageSockets;
import io.netty.channel.IoEventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.handler.ssl.OpenSsl;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates and connects the components of the proxy process. The main thread applies updates; the loops read the state.
 */
final class HttpProxy implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HttpProxy.class);
    private static final int MAX_SUSPECTS = 256;

    private final TableCompiler compiler;
    private final RelaySettings defaults;
    private final RequestLog requests;
    private final BackendProbes probes;
    private final List<ProxyLoop> loops = new ArrayList<>();
    private EdgeTable source;
    private volatile ProxyState state;
    private volatile boolean probing;

    HttpProxy(ProxyOptions options) throws ErrnoException {
        Epoll.ensureAvailability();
        OpenSsl.ensureAvailability();
        compiler = new TableCompiler(options.edgeId(), options.clusterId());
        source = new EdgeTable(options.clusterId(), 0, List.of());
        RelaySettings standard = RelaySettings.standard(InetAddress.getLoopbackAddress());
        defaults = options.routeLimit() ? standard : standard.withoutClientLimits();
        state = new ProxyState(
                RoutingTable.EMPTY, defaults, Certificates.NONE, new ChallengeFiles(options.challengeDir()), false);
        requests = new RequestLog(options);
        BlockingQueue<InetSocketAddress> suspects = new ArrayBlockingQueue<>(MAX_SUSPECTS);
        probes = new BackendProbes(() -> state.table(), () -> probing, suspects);
        new MultiThreadIoEventLoopGroup(
                        options.loops(), new DefaultThreadFactory("http-loop"), EpollIoHandler.newFactory())
                .forEach(executor -> loops.add(new ProxyLoop((IoEventLoop) executor, () -> state, requests, suspects)));
        MessageSockets sockets = new MessageSockets();
        int listener = sockets.listen(options.socketName());
        Thread.ofPlatform().name("http-accept").daemon().start(() -> acceptLoops(sockets, listener));
    }

    /** Pairs each loop of the edge with one of the proxy, and then stops listening. */
    private void acceptLoops(MessageSockets sockets, int listener) {
        long edge = ProcessHandle.current().parent().orElseThrow().pid();
        try {
            for (int paired = 0; paired < loops.size(); ) {
                int fd = sockets.accept(listener);
                if (sockets.peerProcess(fd) == edge) {
                    new Intake(loops.get(paired++), fd).start();
                } else {
                    sockets.close(fd);
                }
            }
            sockets.close(listener);
        } catch (ErrnoException e) {
            log.error("HTTP proxy cannot accept the edge's loops, exiting", e);
            Runtime.getRuntime().halt(1);
        }
    }

    /** Returns once every loop uses the new state; a loop that hangs makes the edge replace this process. */
    ProxyReport apply(ProxyUpdate update) {
        ProxyState before = state;
        RoutingTable table = before.table();
        EdgeTableChange change = update.routes();
        if (change != null) {
            source = change.applyTo(source);
            table = compiler.compile(source);
            before.table().endDeletedRoutes(table);
        }
        EdgeCertificates document = update.certificates();
        Certificates certificates =
                document == null ? before.certificates() : before.certificates().replacedBy(document);
        state = new ProxyState(
                table, defaults.configured(table.settings()), certificates, before.challengeFiles(), update.draining());
        probing = update.probing();
        int connections = 0;
        for (ProxyLoop loop : loops) {
            connections +=
                    loop.executor().submit(loop::sweep).syncUninterruptibly().getNow();
        }
        if (document != null) {
            // No loop can still be about to use one; open connections hold references of their own.
            before.certificates().releaseUnusedBy(certificates);
        }
        return requests.report(connections, certificates.unusable(), table);
    }

    @Override
    public void close() {
        probes.close();
        requests.close();
    }
}
