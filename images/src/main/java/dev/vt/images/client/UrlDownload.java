package dev.vt.images.client;

import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.RegistryHost;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import javax.net.ssl.SSLException;

/**
 * Downloads a file from a URL that a user has given. The guard checks every address, also after a redirect. No
 * credential is sent, and errors name only the host, because the rest of a signed URL is a secret. One thread reads;
 * any thread may close.
 */
public final class UrlDownload extends InputStream {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_REDIRECTS = 8;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final String UPLOAD = "check the URL, or download the file and import that";

    private final HttpClient client;
    private final RegistryHost host;
    private final OptionalLong size;
    private final InputStream body;

    private UrlDownload(HttpClient client, HttpResponse<InputStream> response) {
        this.client = client;
        this.host = RegistryHost.of(response.uri());
        this.size = response.headers().firstValueAsLong("Content-Length");
        this.body = new StallGuard(response.body(), STALL_TIMEOUT);
    }

    /** Returns empty unless the text is an HTTP or HTTPS URL without a user name or password. */
    public static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text)).filter(UrlDownload::isAcceptable);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private static boolean isAcceptable(URI url) {
        return ("https".equals(url.getScheme()) || "http".equals(url.getScheme()))
                && url.getHost() != null
                && url.getRawUserInfo() == null
                && url.getPort() != 0
                && url.getPort() <= 65_535;
    }

    /** @throws ImageException if the server is not allowed or does not send the file; so does reading */
    public static UrlDownload open(URI url, AddressGuard guard) throws InterruptedException {
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
        try {
            return new UrlDownload(client, follow(client, url, guard));
        } catch (RuntimeException | InterruptedException e) {
            client.shutdownNow();
            throw e;
        }
    }

    private static HttpResponse<InputStream> follow(HttpClient client, URI first, AddressGuard guard)
            throws InterruptedException {
        URI url = first;
        for (int redirects = 0; ; redirects++) {
            HttpResponse<InputStream> response = get(client, url, guard);
            if (response.statusCode() == 200) {
                return response;
            }
            RegistryHost host = RegistryHost.of(url);
            if (!REDIRECTS.contains(response.statusCode())) {
                throw failed(host, "it answered with status " + response.statusCode());
            }
            if (redirects == MAX_REDIRECTS) {
                throw failed(host, "there are more than " + MAX_REDIRECTS + " redirects");
            }
            URI next = redirect(url, response.headers().firstValue("Location").orElse(""))
                    .orElseThrow(() -> failed(host, "it redirects to an unsupported URL"));
            if (url.getScheme().equals("https") && !next.getScheme().equals("https")) {
                throw failed(host, "it redirects from HTTPS to HTTP");
            }
            url = next;
        }
    }

    private static Optional<URI> redirect(URI from, String location) {
        try {
            return Optional.of(from.resolve(new URI(location))).filter(UrlDownload::isAcceptable);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    private static HttpResponse<InputStream> get(HttpClient client, URI url, AddressGuard guard)
            throws InterruptedException {
        RegistryHost host = RegistryHost.of(url);
        try {
            guard.check(url);
        } catch (ImageException e) {
            throw e.failure() == ImageFailure.PRIVATE_ADDRESS
                    ? failed(host, "it has a private address, and is not in registry.private_hosts")
                            .withFix(e.fix().orElse(UPLOAD))
                    : failed(host, "its name does not resolve");
        }
        try {
            HttpResponse<InputStream> response = client.send(
                    HttpRequest.newBuilder(url).timeout(STALL_TIMEOUT).build(),
                    HttpResponse.BodyHandlers.ofInputStream());
            if (response.statusCode() != 200) {
                response.body().close();
            }
            return response;
        } catch (IOException e) {
            throw failed(
                    host,
                    switch (e) {
                        case SSLException _ -> "its TLS certificate is not trusted, or TLS failed";
                        case HttpTimeoutException _ -> "it did not answer in time";
                        case ConnectException _ -> "the connection failed";
                        default -> "it sent no valid HTTP response";
                    });
        }
    }

    private static ImageException failed(RegistryHost host, String cause) {
        return new ImageException(ImageFailure.NETWORK, "cannot download from " + host + ": " + cause).withFix(UPLOAD);
    }

    /** Returns the length that the server announced. */
    public OptionalLong size() {
        return size;
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) {
        try {
            return body.read(buffer, offset, length);
        } catch (IOException e) {
            throw failed(host, "the download stopped before the end of the file");
        }
    }

    @Override
    public void close() throws IOException {
        try {
            body.close();
        } finally {
            client.shutdownNow();
        }
    }
}
