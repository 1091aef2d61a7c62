package dev.vt.edge.relay;

import dev.vt.edge.table.Endpoint;
import dev.vt.edge.table.PortTable;
import dev.vt.edge.table.RoutingTable;
import dev.vt.os.Errno;
import dev.vt.os.ErrnoException;
import dev.vt.os.Poller;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One listening socket of one loop. Used by that loop. */
final class Listener {
    private static final Logger log = LoggerFactory.getLogger(Listener.class);
    private static final int MAX_ACCEPTS = 16;

    private final EventLoop loop;
    private final Endpoint endpoint;
    private final int fd;
    private int slot = -1;
    private boolean accepting = true;

    Listener(EventLoop loop, Endpoint endpoint, int fd) {
        this.loop = loop;
        this.endpoint = endpoint;
        this.fd = fd;
    }

    void register() throws ErrnoException {
        slot = loop.watch(this, fd, Poller.READ);
    }

    /** Accepts a batch of connections. The listener is level-triggered, so any that remain cause another event. */
    void accept() {
        for (int i = 0; i < MAX_ACCEPTS; i++) {
            if (loop.isFull()) {
                setAccepting(false);
                return;
            }
            if (!acceptOne()) {
                return;
            }
        }
    }

    /** @return whether more connections may be pending */
    private boolean acceptOne() {
        int client = loop.sockets().accept(fd);
        if (client >= 0) {
            admit(client, loop.sockets().acceptedFrom());
            return true;
        }
        return switch (-client) {
            case Errno.EAGAIN -> false;
            case Errno.EINTR, Errno.ECONNABORTED -> true;
            default -> {
                // Out of descriptors or memory. Accepting resumes at the next sweep.
                log.warn("accept failed port={} errno={}", endpoint, -client);
                setAccepting(false);
                yield false;
            }
        };
    }

    private void admit(int client, InetSocketAddress address) {
        RoutingTable table = loop.table();
        PortTable found = table.at(endpoint);
        InetAddress from = address.getAddress();
        // A trusted proxy connects for many clients, so the client limit is applied after its header is read.
        boolean proxied = loop.settings().trusts(from);
        // So does a proxy in front of HTTP routes, which never names a client for the connection.
        boolean limited = !proxied && !table.trustedProxies().contains(from);
        if (found == null || (limited && !loop.limiter().tryOpen(from, loop.now()))) {
            loop.sockets().reset(client);
            loop.observer().refused(endpoint.port(), found == null ? EndReason.NO_ROUTE : EndReason.LIMIT_CLIENT);
            return;
        }
        loop.observer().accepted(endpoint.port());
        Connection connection = new Connection(loop, client, address, proxied, limited, found, table);
        loop.added();
        connection.start();
    }

    void setAccepting(boolean wanted) {
        if (wanted == accepting || slot < 0) {
            return;
        }
        accepting = wanted;
        try {
            loop.rewatch(fd, wanted ? Poller.READ : 0, slot);
        } catch (ErrnoException e) {
            log.error("listener cannot be watched port={}", endpoint, e);
        }
    }

    /** Accepts the connections already in the accept queue, then closes the listener. */
    void drain() {
        for (boolean more = true; more && !loop.isFull(); ) {
            more = acceptOne();
        }
        close();
    }

    void close() {
        if (slot >= 0) {
            loop.forget(slot, fd);
        }
        loop.sockets().close(fd);
    }
}
