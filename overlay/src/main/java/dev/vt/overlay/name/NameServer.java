package dev.vt.overlay.name;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;

/**
 * A DNS server on one address of the node, on UDP and TCP (RFC 1035 section 4.2, RFC 7766). One thread receives
 * datagrams and one accepts connections. Each connection and each forwarded query has its own thread, up to a limit.
 *
 * <p>All are platform threads. Virtual threads are not preempted, so on a small host one that hashes a snapshot or
 * unpacks an image would delay every query, and with it the outgoing calls of all instances.
 */
public final class NameServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NameServer.class);
    private static final int CONNECTIONS = 64;
    private static final int FORWARDS = 256;
    private static final int CONNECTION_IDLE_MS = 10_000;

    private final DatagramSocket udp;
    private final ServerSocket tcp;
    private final Resolver resolver;
    private final boolean dualStack;
    private final Semaphore connections = new Semaphore(CONNECTIONS);
    private final Semaphore forwards = new Semaphore(FORWARDS);
    /** Needs no shutdown, because idle threads exit. */
    private final Executor forwarders = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("names-forward").factory());

    private NameServer(DatagramSocket udp, ServerSocket tcp, Resolver resolver, boolean dualStack) {
        this.udp = udp;
        this.tcp = tcp;
        this.resolver = resolver;
        this.dualStack = dualStack;
    }

    /**
     * Starts the server.
     *
     * @param address an address of this host
     * @param port 53, or 0 for any free port, the same for UDP and TCP
     * @param dualStack whether only guests that have IPv4 are given this address
     * @throws IOException if the port is taken
     */
    public static NameServer open(InetAddress address, int port, Resolver resolver, boolean dualStack)
            throws IOException {
        ServerSocket tcp = new ServerSocket(port, CONNECTIONS, address);
        DatagramSocket udp;
        try {
            udp = new DatagramSocket(new InetSocketAddress(address, tcp.getLocalPort()));
        } catch (SocketException e) {
            tcp.close();
            throw e;
        }
        NameServer server = new NameServer(udp, tcp, resolver, dualStack);
        Thread.ofPlatform().daemon().name("names-udp").start(server::receive);
        Thread.ofPlatform().daemon().name("names-tcp").start(server::accept);
        return server;
    }

    int port() {
        return tcp.getLocalPort();
    }

    private void receive() {
        byte[] buffer = new byte[Resolver.MAX_UDP];
        while (!udp.isClosed()) {
            DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
            try {
                udp.receive(packet);
                byte[] bytes = Arrays.copyOf(packet.getData(), packet.getLength());
                InetSocketAddress from = (InetSocketAddress) packet.getSocketAddress();
                handle(from.getAddress(), bytes, false, answer -> send(from, answer));
            } catch (IOException e) {
                if (!udp.isClosed()) {
                    log.warn("query could not be received", e);
                }
            }
        }
    }

    /** Sends a response to the client. */
    @FunctionalInterface
    private interface Reply {
        void send(byte[] answer) throws IOException;
    }

    private void send(InetSocketAddress to, byte[] answer) throws IOException {
        udp.send(new DatagramPacket(answer, answer.length, to));
    }

    private void accept() {
        while (!tcp.isClosed()) {
            try {
                Socket socket = tcp.accept();
                if (connections.tryAcquire()) {
                    Thread.ofPlatform().daemon().name("names-connection").start(() -> serve(socket));
                } else {
                    socket.close();
                }
            } catch (IOException e) {
                if (!tcp.isClosed()) {
                    log.warn("connection could not be accepted", e);
                }
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setSoTimeout(CONNECTION_IDLE_MS);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            while (true) {
                byte[] query = in.readNBytes(in.readUnsignedShort());
                handle(socket.getInetAddress(), query, true, answer -> {
                    synchronized (out) {
                        out.writeShort(answer.length);
                        out.write(answer);
                        out.flush();
                    }
                });
            }
        } catch (EOFException | SocketTimeoutException | SocketException e) {
            log.debug("DNS client connection closed", e);
        } catch (IOException e) {
            log.debug("DNS client connection failed", e);
        } finally {
            connections.release();
        }
    }

    /** Ignores a malformed query, because its id is unknown. */
    private void handle(InetAddress from, byte[] bytes, boolean stream, Reply reply) throws IOException {
        Message query;
        try {
            query = new Message(bytes);
        } catch (IOException e) {
            log.debug("malformed DNS query", e);
            return;
        }
        if (!QueryAnswers.isUsable(query)) {
            if (!query.getHeader().getFlag(Flags.QR)) {
                reply.send(QueryAnswers.reply(query, Rcode.NOTIMP).toWire());
            }
            return;
        }
        Optional<Resolver.Client> client = resolver.admit(from, dualStack);
        if (client.isPresent() && resolver.isOurs(client.get(), query.getQuestion())) {
            reply.send(resolver.answer(client.get(), query, stream));
        } else if (client.isPresent() && resolver.canForward() && forwards.tryAcquire()) {
            forwarders.execute(() -> {
                try {
                    reply.send(resolver.forward(client.get(), query, bytes, stream));
                } catch (IOException e) {
                    log.debug("could not reply to DNS client", e);
                } finally {
                    forwards.release();
                }
            });
        } else {
            reply.send(QueryAnswers.reply(query, Rcode.REFUSED).toWire());
        }
    }

    @Override
    public void close() throws IOException {
        udp.close();
        tcp.close();
    }
}
