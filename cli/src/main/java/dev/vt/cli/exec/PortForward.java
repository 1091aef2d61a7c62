package dev.vt.cli.exec;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.kernel.tunnel.Tunnel;
import dev.vt.kernel.tunnel.TunnelStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The local listening sockets of {@code vt port-forward}, and the session that tunnels their connections. Each port has
 * an accept thread, and each connection has two copy threads. The ports stay open between sessions, and new connections
 * wait for the next session.
 */
final class PortForward implements AutoCloseable {
    private static final int BACKLOG = 64;

    private final Session session;
    private final List<ServerSocket> sockets = new ArrayList<>();
    private final List<String> mappings = new ArrayList<>();
    private @Nullable Tunnel tunnel;
    private boolean closed;

    private PortForward(Session session) {
        this.session = session;
    }

    /**
     * Binds all ports, or none.
     *
     * @param address the local address; null for IPv4 loopback and, if available, IPv6 loopback
     */
    static PortForward listen(Session session, @Nullable String address, List<PortForwardCommand.Pair> pairs)
            throws IOException {
        PortForward created = new PortForward(session);
        try {
            for (PortForwardCommand.Pair pair : pairs) {
                ServerSocket socket = created.bind(address == null ? "127.0.0.1" : address, pair.local());
                created.accept(socket, pair.remote());
                if (address == null) {
                    created.acceptOnIpv6(socket.getLocalPort(), pair.remote());
                }
                String host = socket.getInetAddress().getHostAddress();
                created.mappings.add((host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + socket.getLocalPort()
                        + " -> " + pair.remote());
            }
            return created;
        } catch (IOException | RuntimeException e) {
            created.close();
            throw e;
        }
    }

    /** Prints the mapping of local to remote ports. */
    void announce() {
        mappings.forEach(session.out()::println);
        session.out().flush();
    }

    private ServerSocket bind(String address, int port) throws IOException {
        ServerSocket socket = new ServerSocket();
        try {
            socket.bind(new InetSocketAddress(InetAddress.getByName(address), port), BACKLOG);
        } catch (IOException e) {
            socket.close();
            throw new CliException(CliError.of(
                    "conflict",
                    5,
                    "port_taken",
                    "cannot listen on " + address + ":" + port + ": " + e.getMessage(),
                    "choose another local port with LOCAL:REMOTE, or any free port with 0:REMOTE"));
        }
        sockets.add(socket);
        return socket;
    }

    /**
     * Also listens on IPv6, because {@code localhost} may resolve to either family. If that fails, IPv4 alone is used.
     */
    private void acceptOnIpv6(int port, int remote) {
        try {
            accept(bind("::1", port), remote);
        } catch (IOException | CliException e) {
            session.err().println("note: not listening on [::1]:" + port);
        }
    }

    private void accept(ServerSocket from, int remote) {
        Thread.ofVirtual().name("forward-accept").start(() -> {
            while (!from.isClosed()) {
                try {
                    Socket client = from.accept();
                    Thread.ofVirtual().name("forward").start(() -> tunnelConnection(client, remote));
                } catch (IOException e) {
                    if (!from.isClosed()) {
                        session.err().println("cannot accept a connection: " + e.getMessage());
                    }
                }
            }
        });
    }

    /** Runs one session until it ends, and returns its exit message. */
    Doc serve(Doc grant) throws InterruptedException, ExecutionException {
        Tunnel[] created = new Tunnel[1];
        try (ExecSocket socket = ExecSocket.connect(session, grant, Map.of(), frame -> {
            if (Tunnel.carries(frame[0])) {
                created[0].receive(frame);
            }
        })) {
            created[0] = Tunnel.client(frame -> {
                if (!socket.send(frame)) {
                    throw new IOException("the session has ended");
                }
            });
            Closeable atInterrupt = () -> socket.end().completeExceptionally(new CliException(CliError.interrupted()));
            session.shell().interrupts().watch(atInterrupt);
            use(created[0]);
            try {
                return socket.end().get();
            } finally {
                use(null);
                created[0].lost();
                session.shell().interrupts().forget(atInterrupt);
            }
        }
    }

    private synchronized void use(@Nullable Tunnel next) {
        tunnel = next;
        notifyAll();
    }

    private synchronized Tunnel awaitTunnel() throws IOException {
        while (tunnel == null && !closed) {
            try {
                wait();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }
        if (tunnel == null) {
            throw new IOException("closed");
        }
        return tunnel;
    }

    private void tunnelConnection(Socket client, int remote) {
        try (client) {
            client.setTcpNoDelay(true);
            TunnelStream stream = awaitTunnel().open(remote);
            Thread responses = Thread.ofVirtual().name("forward-in").start(() -> copyResponses(stream, client));
            try (OutputStream out = stream.output()) {
                copy(client.getInputStream(), out);
            } catch (IOException e) {
                stream.reset("closed");
            }
            responses.join();
            String code = stream.code();
            if (code != null && !code.equals("closed") && !code.equals("lost")) {
                session.err().println("port " + remote + ": " + describe(code));
            }
        } catch (IOException e) {
            session.err().println("port " + remote + ": " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void copyResponses(TunnelStream stream, Socket client) {
        try {
            copy(stream.input(), client.getOutputStream());
            client.shutdownOutput();
        } catch (IOException e) {
            stream.reset("closed");
            abort(client);
        }
    }

    /** Closes with RST instead of FIN, so that the local program sees a failure and not a normal end of stream. */
    private static void abort(Socket client) {
        try {
            client.setSoLinger(true, 0);
            client.close();
        } catch (IOException closedAlready) {
            // The client has already disconnected.
        }
    }

    private static void copy(InputStream from, OutputStream to) throws IOException {
        byte[] buffer = new byte[32 * 1024];
        for (int n = from.read(buffer); n >= 0; n = from.read(buffer)) {
            to.write(buffer, 0, n);
            to.flush();
        }
    }

    private static String describe(String code) {
        return switch (code) {
            case "refused" -> "connection refused by the instance";
            case "busy" -> "too many concurrent connections";
            case "timeout" -> "the connection to the instance timed out";
            case "instance_stopped" -> "the instance is not running";
            default -> code.replace('_', ' ');
        };
    }

    @Override
    public void close() throws IOException {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        for (ServerSocket socket : sockets) {
            socket.close();
        }
    }
}
