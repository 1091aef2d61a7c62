package dev.vt.control.sites.remote;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Requests a page from a given address, whatever the DNS records of the page's hostname are, which {@code java.net.http} cannot do. It speaks
 * HTTP/1.0, so that a response is not chunked and ends with its connection. Thread-safe.
 */
public record PageClient(int httpPort, int httpsPort) {
    public static final PageClient STANDARD = new PageClient(80, 443);

    private static final int MAX_BYTES = 32 * 1024;
    private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})");
    private static final Pattern LOCATION = Pattern.compile("(?im)^location: *(\\S+)");

    /** @throws IOException with a message for users */
    public PageResponse get(String address, URI url, Duration timeout) throws IOException {
        boolean tls = "https".equals(url.getScheme());
        int port = tls ? httpsPort : httpPort;
        AtomicBoolean late = new AtomicBoolean();
        Socket socket = new Socket(Proxy.NO_PROXY);
        // A read timeout would not end a response that arrives byte by byte.
        Thread watchdog = Thread.ofVirtual().start(() -> closeAfter(socket, timeout, late));
        try (socket) {
            socket.connect(new InetSocketAddress(address, port));
            Socket stream = tls ? secure(socket, url.getHost()) : socket;
            stream.getOutputStream().write(request(url).getBytes(ISO_8859_1));
            return parse(new String(stream.getInputStream().readNBytes(MAX_BYTES), ISO_8859_1));
        } catch (IOException e) {
            throw new IOException(
                    late.get() ? "no response within " + timeout.toSeconds() + " s" : explain(e, port), e);
        } finally {
            watchdog.interrupt();
        }
    }

    private static String request(URI url) {
        URI ascii = URI.create(url.toASCIIString());
        String target = (ascii.getRawPath().isEmpty() ? "/" : ascii.getRawPath())
                + (ascii.getRawQuery() == null ? "" : "?" + ascii.getRawQuery());
        String host = url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
        return "GET " + target + " HTTP/1.0\r\nHost: " + host
                + "\r\nUser-Agent: vt-uptime\r\nAccept: text/html\r\nConnection: close\r\n\r\n";
    }

    static PageResponse parse(String response) throws IOException {
        Matcher status = STATUS.matcher(response);
        int end = response.indexOf("\r\n\r\n");
        if (!status.lookingAt() || end < 0) {
            throw new ProtocolException(
                    response.isEmpty() ? "the connection was closed without a response" : "the response is not HTTP");
        }
        Matcher location = LOCATION.matcher(response.substring(0, end));
        return new PageResponse(
                Integer.parseInt(status.group(1)),
                location.find() ? location.group(1) : null,
                response.substring(end + 4));
    }

    private static String explain(IOException e, int port) {
        return switch (e) {
            case UnknownHostException _ -> "the address of the host does not resolve";
            case ProtocolException _ -> String.valueOf(e.getMessage());
            case SSLException _ -> "TLS failed: " + e.getMessage();
            default -> "the connection to port " + port + " failed: " + e.getMessage();
        };
    }

    private static void closeAfter(Socket socket, Duration timeout, AtomicBoolean late) {
        try {
            Thread.sleep(timeout);
            late.set(true);
            socket.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Socket secure(Socket socket, String hostname) throws IOException {
        SSLContext context;
        try {
            context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new AnyIssuer()}, null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available", e);
        }
        SSLSocket tls = (SSLSocket) context.getSocketFactory().createSocket(socket, hostname, socket.getPort(), true);
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setServerNames(List.of(new SNIHostName(hostname)));
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        tls.setSSLParameters(parameters);
        return tls;
    }

    /**
     * Checks the dates of a certificate; the JDK checks its hostname. An org may use a private CA that this server does not know, and the request
     * holds no secret.
     */
    private static final class AnyIssuer implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            try {
                chain[0].checkValidity();
            } catch (CertificateExpiredException e) {
                throw new CertificateException(
                        "the certificate expired at " + chain[0].getNotAfter().toInstant(), e);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("this is a client");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
