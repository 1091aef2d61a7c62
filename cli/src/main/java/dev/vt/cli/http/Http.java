package dev.vt.cli.http;

import dev.vt.cli.shell.Interrupts;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A minimal HTTP/1.1 client (RFC 9112). It keeps at most one connection open, and has no redirects or cookies:
 * a command makes few requests, and class loading dominates its run time.
 */
public final class Http {
    private static final int MAX_HEAD_BYTES = 64 * 1024;
    private static final int MAX_BODY_BYTES = 64 * 1024 * 1024;

    private Http() {}

    /**
     * An HTTP request.
     *
     * @param body null for none
     * @param address where to connect; null for the first address of the URI's host
     */
    public record Request(
            String method,
            URI uri,
            Map<String, String> headers,
            byte @Nullable [] body,
            @Nullable InetAddress address) {
        public Request(String method, URI uri, Map<String, String> headers, byte @Nullable [] body) {
            this(method, uri, headers, body, null);
        }
    }

    /** A response whose body has not been read yet. The caller must close it. Header names are lower case. */
    public static final class Response implements AutoCloseable {
        private final Link link;
        private final int status;
        private final Map<String, String> headers;
        private final InputStream body;
        private final Interrupts interrupts;
        private final @Nullable SpareLink spare;
        private boolean complete;

        /** @param spare receives the connection if the body is read to its end; null to close it */
        private Response(
                Link link,
                int status,
                Map<String, String> headers,
                InputStream body,
                Interrupts interrupts,
                @Nullable SpareLink spare) {
            this.link = link;
            this.status = status;
            this.headers = headers;
            this.body = body;
            this.interrupts = interrupts;
            this.spare = spare;
        }

        public int status() {
            return status;
        }

        public Map<String, String> headers() {
            return headers;
        }

        /** Returns the body with the transfer coding removed. A read blocks for at most the request's read timeout. */
        public InputStream body() {
            return body;
        }

        /** @throws IOException if the body ends early or is larger than 64 MiB */
        public byte[] readAll() throws IOException {
            byte[] bytes = body.readNBytes(MAX_BODY_BYTES + 1);
            if (bytes.length > MAX_BODY_BYTES) {
                throw new IOException("the response is larger than 64 MiB");
            }
            complete = true;
            return bytes;
        }

        @Override
        public void close() throws IOException {
            interrupts.forget(link.plain());
            if (complete && spare != null) {
                spare.keep(link);
            } else {
                link.socket().close();
            }
        }
    }

    /**
     * Sends a request and reads the response headers.
     *
     * @param handshakeTimeout the read timeout during the TLS handshake; zero for no timeout
     * @param readTimeout zero for no timeout
     * @param interrupts closes the connection on Ctrl-C
     * @throws ConnectException if the server is unreachable or silent, and the request was not sent
     */
    public static Response send(
            Request request,
            Duration connectTimeout,
            Duration handshakeTimeout,
            Duration readTimeout,
            @Nullable SSLContext tls,
            Interrupts interrupts)
            throws IOException {
        return send(request, connectTimeout, handshakeTimeout, readTimeout, tls, interrupts, null);
    }

    /**
     * @param spare supplies and keeps the connection. Only for a request that is safe to repeat: it is sent again if the server
     *     has closed that connection
     */
    static Response send(
            Request request,
            Duration connectTimeout,
            Duration handshakeTimeout,
            Duration readTimeout,
            @Nullable SSLContext tls,
            Interrupts interrupts,
            @Nullable SpareLink spare)
            throws IOException {
        Link reused = spare == null ? null : spare.take(origin(request));
        if (reused != null) {
            try {
                interrupts.watch(reused.plain());
                return exchange(reused, request, readTimeout, interrupts, spare);
            } catch (IOException e) {
                if (e instanceof SocketTimeoutException || interrupts.raised()) {
                    throw e;
                }
            }
        }
        Link link = connect(request, connectTimeout, handshakeTimeout, tls, interrupts);
        return exchange(link, request, readTimeout, interrupts, spare);
    }

    private static int port(URI uri) {
        return uri.getPort() > 0 ? uri.getPort() : "https".equals(uri.getScheme()) ? 443 : 80;
    }

    private static String origin(Request request) {
        URI uri = request.uri();
        return uri.getScheme() + "://" + uri.getHost() + ":" + port(uri) + " " + request.address();
    }

    private static Link connect(
            Request request,
            Duration timeout,
            Duration handshakeTimeout,
            @Nullable SSLContext tls,
            Interrupts interrupts)
            throws IOException {
        URI uri = request.uri();
        String host = uri.getHost();
        String address = host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
        Socket plain = new Socket();
        interrupts.watch(plain);
        try {
            plain.connect(
                    request.address() == null
                            ? new InetSocketAddress(address, port(uri))
                            : new InetSocketAddress(request.address(), port(uri)),
                    millis(timeout));
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(millis(handshakeTimeout));
            if (!"https".equals(uri.getScheme())) {
                return new Link(origin(request), plain, plain);
            }
            SSLSocketFactory factory =
                    tls == null ? (SSLSocketFactory) SSLSocketFactory.getDefault() : tls.getSocketFactory();
            SSLSocket encrypted = (SSLSocket) factory.createSocket(plain, address, port(uri), true);
            SSLParameters parameters = encrypted.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            encrypted.setSSLParameters(parameters);
            encrypted.startHandshake();
            return new Link(origin(request), plain, encrypted);
        } catch (IOException | RuntimeException e) {
            interrupts.forget(plain);
            plain.close();
            if (e instanceof SocketTimeoutException || e instanceof NoRouteToHostException) {
                ConnectException unsent = new ConnectException(e.getMessage());
                unsent.initCause(e);
                throw unsent;
            }
            throw e;
        }
    }

    private static Response exchange(
            Link link, Request request, Duration readTimeout, Interrupts interrupts, @Nullable SpareLink spare)
            throws IOException {
        try {
            link.socket().setSoTimeout(millis(readTimeout));
            try {
                write(link.socket().getOutputStream(), request, spare != null);
            } catch (SocketException reset) {
                // A server refuses an oversized body by responding and closing the connection without reading it.
                return read(link, request.method(), interrupts, null);
            }
            return read(link, request.method(), interrupts, spare);
        } catch (IOException | RuntimeException e) {
            interrupts.forget(link.plain());
            link.discard();
            throw e;
        }
    }

    private static int millis(Duration timeout) {
        return Math.clamp(timeout.toMillis(), 0, Integer.MAX_VALUE);
    }

    private static void write(OutputStream out, Request request, boolean keepAlive) throws IOException {
        URI uri = request.uri();
        String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
        StringBuilder head = new StringBuilder(512)
                .append(request.method())
                .append(' ')
                .append(path)
                .append(uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery())
                .append(" HTTP/1.1\r\nHost: ")
                .append(uri.getHost())
                .append(':')
                .append(port(uri))
                .append(keepAlive ? "\r\n" : "\r\nConnection: close\r\n");
        for (Map.Entry<String, String> header : request.headers().entrySet()) {
            if (header.getValue().indexOf('\r') >= 0 || header.getValue().indexOf('\n') >= 0) {
                throw new IOException("a header value contains a line break: " + header.getKey());
            }
            head.append(header.getKey()).append(": ").append(header.getValue()).append("\r\n");
        }
        byte[] body = request.body();
        if (body != null) {
            head.append("Content-Length: ").append(body.length).append("\r\n");
        } else if (!"GET".equals(request.method())) {
            head.append("Content-Length: 0\r\n");
        }
        // A small request leaves in one write, and a large body is not copied.
        OutputStream all = new BufferedOutputStream(out, 16 * 1024);
        all.write(head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
        if (body != null) {
            all.write(body);
        }
        all.flush();
    }

    private static Response read(Link link, String method, Interrupts interrupts, @Nullable SpareLink spare)
            throws IOException {
        InputStream in = link.in();
        String statusLine = line(in);
        if (!statusLine.startsWith("HTTP/1.") || statusLine.length() < 12) {
            throw new IOException("not an HTTP/1.1 response");
        }
        int status = Integer.parseInt(statusLine.substring(9, 12));
        Map<String, String> headers = new TreeMap<>();
        int size = 0;
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
            size += line.length();
            int colon = line.indexOf(':');
            if (colon <= 0 || size > MAX_HEAD_BYTES) {
                throw new IOException("malformed response header");
            }
            headers.put(
                    line.substring(0, colon).toLowerCase(Locale.ROOT),
                    line.substring(colon + 1).strip());
        }
        // A server may refuse a request without reading its body, which it would then take for the next request.
        boolean reusable = status / 100 == 2 && !"close".equalsIgnoreCase(headers.get("connection"));
        InputStream body;
        if ("HEAD".equals(method) || status == 204 || status == 304) {
            body = InputStream.nullInputStream();
        } else if ("chunked".equalsIgnoreCase(headers.get("transfer-encoding"))) {
            body = new Chunked(in);
        } else if (headers.get("content-length") instanceof String length) {
            body = new Fixed(in, Long.parseLong(length));
        } else {
            body = in;
            reusable = false;
        }
        return new Response(link, status, headers, body, interrupts, reusable ? spare : null);
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder(80);
        for (int b = in.read(); b != '\n'; b = in.read()) {
            if (b < 0) {
                throw new EOFException("the connection closed in the middle of the response");
            }
            if (b != '\r') {
                line.append((char) b);
            }
            if (line.length() > MAX_HEAD_BYTES) {
                throw new IOException("a response line is too long");
            }
        }
        return line.toString();
    }

    private static final class Fixed extends InputStream {
        private final InputStream in;
        private long left;

        Fixed(InputStream in, long length) {
            this.in = in;
            this.left = length;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (left == 0) {
                return -1;
            }
            int n = in.read(buffer, offset, (int) Math.min(length, left));
            if (n < 0) {
                throw new EOFException("the connection closed in the middle of the response body");
            }
            left -= n;
            return n;
        }
    }

    private static final class Chunked extends InputStream {
        private final InputStream in;
        private long left;
        private boolean started;
        private boolean ended;

        Chunked(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
            if (ended) {
                return -1;
            }
            if (left == 0) {
                if (started) {
                    line(in);
                }
                started = true;
                String size = line(in);
                int extension = size.indexOf(';');
                left = Long.parseLong(
                        extension < 0
                                ? size.strip()
                                : size.substring(0, extension).strip(),
                        16);
                if (left == 0) {
                    ended = true;
                    while (!line(in).isEmpty()) {
                        // Trailer fields carry nothing this client needs.
                    }
                    return -1;
                }
            }
            int n = in.read(buffer, offset, (int) Math.min(length, left));
            if (n < 0) {
                throw new EOFException("the connection closed in the middle of the response body");
            }
            left -= n;
            return n;
        }
    }
}
