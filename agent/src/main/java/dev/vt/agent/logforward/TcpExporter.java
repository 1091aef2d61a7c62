package dev.vt.agent.logforward;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.api.node.LogDestination;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends records over TCP, with or without TLS. The protocol has no acknowledgements, so records count as delivered if
 * the connection is still open some time later.
 */
final class TcpExporter implements LogExporter {
    private static final Logger log = LoggerFactory.getLogger(TcpExporter.class);
    private static final int CONNECT_MS = 5000;

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final Function<ObjectNode, byte[]> encoder;
    private final Duration deliveryDelay;
    private final Duration writeTimeout;

    /** @param writeTimeout the write timeout for one batch */
    TcpExporter(
            LogDestination to,
            CollectorCredentials access,
            Function<ObjectNode, byte[]> encoder,
            Duration deliveryDelay,
            Duration writeTimeout)
            throws IOException {
        this.encoder = encoder;
        this.deliveryDelay = deliveryDelay;
        this.writeTimeout = writeTimeout;
        Socket plain = new Socket();
        try {
            plain.connect(new InetSocketAddress(to.host(), to.port()), CONNECT_MS);
            plain.setSoTimeout(CONNECT_MS);
            this.socket = to.tls() ? secure(plain, to, access) : plain;
            // The liveness check is a read that times out.
            socket.setSoTimeout(1);
            this.in = socket.getInputStream();
            this.out = new BufferedOutputStream(socket.getOutputStream(), 64 << 10);
        } catch (IOException e) {
            plain.close();
            throw e;
        }
    }

    private static Socket secure(Socket plain, LogDestination to, CollectorCredentials access) throws IOException {
        SSLSocket socket = (SSLSocket) access.tls().getSocketFactory().createSocket(plain, to.host(), to.port(), true);
        SSLParameters parameters = socket.getSSLParameters();
        // The certificate must match the collector's host name (RFC 6125).
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    @Override
    public void send(List<ObjectNode> records) throws IOException {
        CountDownLatch written = new CountDownLatch(1);
        Thread guard = Thread.ofVirtual().name("log-stall").start(() -> closeUnless(written));
        try {
            for (ObjectNode record : records) {
                out.write(encoder.apply(record));
            }
            out.flush();
        } finally {
            written.countDown();
            guard.interrupt();
        }
    }

    /** Closes the socket if a write stalls, because socket writes have no timeout. */
    private void closeUnless(CountDownLatch written) {
        try {
            if (!written.await(writeTimeout.toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn("log collector stopped reading, closing the connection seconds={}", writeTimeout.toSeconds());
                socket.close();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            log.debug("could not close the connection to a log collector", e);
        }
    }

    @Override
    public Duration deliveryDelay() {
        return deliveryDelay;
    }

    @Override
    public void check() throws IOException {
        try {
            if (in.read() < 0) {
                throw new IOException("the collector closed the connection");
            }
        } catch (SocketTimeoutException alive) {
            log.trace("the collector's connection is still open", alive);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
