package dev.vt.runtime.qemu;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import dev.vt.runtime.ByteChannelPair;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Multiplexes the connections between two QEMUs, and the messages of their drivers, over one connection between the
 * drivers. One virtual thread reads from the peer, and one reads each QEMU connection. One peer reader is enough,
 * because QEMU never blocks one connection on another.
 *
 * <pre>
 * frame: type u8 | connection u8 | length u32 ≤ 1 MiB | payload
 * </pre>
 */
final class MigrationTunnel implements Closeable {
    private static final Logger log = LoggerFactory.getLogger(MigrationTunnel.class);
    private static final int CHUNK = 1 << 18;
    private static final int MAX_PAYLOAD = 1 << 20;
    private static final int MAX_CONNECTIONS = 64;

    private static final int MESSAGE = 0;
    private static final int OPEN = 1;
    private static final int DATA = 2;
    private static final int END = 3;

    /** A QEMU socket that the tunnel forwards. OPEN frames carry its number. */
    enum Service {
        MEMORY(1, "memory"),
        DISKS(2, "disks");

        private final int number;
        private final String socket;

        Service(int number, String socket) {
            this.number = number;
            this.socket = socket;
        }

        static Service of(byte[] payload) throws IOException {
            for (Service service : values()) {
                if (payload.length == 1 && payload[0] == service.number) {
                    return service;
                }
            }
            throw new IOException("no such service");
        }

        /** Its name in the VM's directory. */
        String socket() {
            return socket;
        }
    }

    private final ByteChannelPair peer;
    private final DataOutputStream out;
    private final Path directory;
    private final int uid;
    private final Map<Integer, SocketChannel> connections = new ConcurrentHashMap<>();
    private final List<ServerSocketChannel> listeners = new ArrayList<>();
    private final BlockingQueue<JsonNode> messages = new ArrayBlockingQueue<>(16);
    private final AtomicLong sent = new AtomicLong();
    private int nextConnection;
    private volatile @Nullable IOException failure;

    /**
     * @param directory holds the sockets of both QEMU and the tunnel
     * @param uid QEMU's uid; −1 if it runs as this process's user
     */
    MigrationTunnel(ByteChannelPair peer, Path directory, int uid) {
        this.peer = peer;
        this.out = new DataOutputStream(peer.output());
        this.directory = directory;
        this.uid = uid;
        Thread.ofVirtual().name("tunnel " + directory.getFileName()).start(this::read);
    }

    /** Starts forwarding QEMU's connections to this service to the same service of the other QEMU. */
    void offer(Service service) throws IOException {
        ServerSocketChannel listener = StateFiles.listen(directory.resolve(service.socket()), uid);
        synchronized (listeners) {
            listeners.add(listener);
        }
        Thread.ofVirtual().name("tunnel " + service.socket()).start(() -> accept(listener, service));
    }

    private void accept(ServerSocketChannel listener, Service service) {
        try {
            while (true) {
                SocketChannel socket = listener.accept();
                int id;
                synchronized (this) {
                    id = nextConnection++;
                }
                connections.put(id, socket);
                send(OPEN, id, new byte[] {(byte) service.number}, 1);
                Thread.ofVirtual().name("tunnel " + service.socket()).start(() -> pump(id, socket));
            }
        } catch (IOException e) {
            log.debug("tunnel stopped listening service={}", service, e);
        }
    }

    /** From QEMU to the peer. */
    private void pump(int id, SocketChannel socket) {
        ByteBuffer chunk = ByteBuffer.allocate(CHUNK);
        try {
            while (socket.read(chunk) >= 0) {
                send(DATA, id, chunk.array(), chunk.position());
                chunk.clear();
            }
            send(END, id, new byte[0], 0);
        } catch (IOException e) {
            log.debug("tunnel connection ended id={}", id, e);
        }
    }

    private void read() {
        try {
            DataInputStream in = new DataInputStream(peer.input());
            while (true) {
                int type = in.readUnsignedByte();
                int id = in.readUnsignedByte();
                int length = in.readInt();
                if (length < 0 || length > MAX_PAYLOAD) {
                    throw new IOException("a frame of " + length + " bytes");
                }
                on(type, id, in.readNBytes(length));
            }
        } catch (IOException | IllegalArgumentException e) {
            fail(new IOException("the connection to the other driver ended", e));
        }
    }

    private void on(int type, int id, byte[] payload) throws IOException {
        switch (type) {
            case MESSAGE -> {
                if (!messages.offer(Json.parse(payload))) {
                    throw new IOException("too many messages");
                }
            }
            case OPEN -> {
                Service service = Service.of(payload);
                if (id >= MAX_CONNECTIONS) {
                    throw new IOException("too many connections");
                }
                SocketChannel socket = SocketChannel.open(StandardProtocolFamily.UNIX);
                connections.put(id, socket);
                socket.connect(UnixDomainSocketAddress.of(directory.resolve(service.socket())));
                Thread.ofVirtual().name("tunnel " + id).start(() -> pump(id, socket));
            }
            case DATA -> {
                ByteBuffer bytes = ByteBuffer.wrap(payload);
                SocketChannel socket = connections.get(id);
                while (socket != null && bytes.hasRemaining()) {
                    socket.write(bytes);
                }
            }
            case END -> {
                SocketChannel socket = connections.get(id);
                if (socket != null) {
                    socket.shutdownOutput();
                }
            }
            default -> throw new IOException("frame type " + type);
        }
    }

    private void send(int type, int id, byte[] payload, int length) throws IOException {
        synchronized (out) {
            out.writeByte(type);
            out.writeByte(id);
            out.writeInt(length);
            out.write(payload, 0, length);
            out.flush();
        }
        sent.addAndGet(length);
    }

    void sendMessage(Object message) throws IOException {
        byte[] bytes = Json.bytes(message);
        send(MESSAGE, 0, bytes, bytes.length);
    }

    /** @throws IOException if none comes in time, or the connection has ended */
    JsonNode await(Duration timeout) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (true) {
            JsonNode message = messages.poll(50, TimeUnit.MILLISECONDS);
            if (message != null) {
                return message;
            }
            check();
            if (System.nanoTime() > deadline) {
                throw new IOException("the other driver does not answer");
            }
        }
    }

    /** @throws IOException if the connection has ended */
    void check() throws IOException {
        IOException ended = failure;
        if (ended != null) {
            throw new IOException("the migration connection was lost", ended);
        }
    }

    /** Payload bytes so far. */
    long sent() {
        return sent.get();
    }

    private void fail(IOException cause) {
        failure = cause;
        closeSockets();
    }

    private void closeSockets() {
        synchronized (listeners) {
            listeners.forEach(MigrationTunnel::close);
        }
        connections.values().forEach(MigrationTunnel::close);
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            log.debug("closing a socket failed", e);
        }
    }

    /** Closes the forwarded connections. The caller closes the connection to the peer. */
    @Override
    public void close() {
        closeSockets();
    }
}
