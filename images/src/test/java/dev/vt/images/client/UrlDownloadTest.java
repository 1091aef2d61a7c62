package dev.vt.images.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.vt.images.ImageException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UrlDownloadTest {
    private static final byte[] FILE = {1, 2, 3};

    private final List<HttpServer> servers = new ArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();

    @AfterEach
    void stopServers() {
        servers.forEach(server -> server.stop(0));
    }

    @Test
    void followsARedirectOnlyToAnAllowedAddress() throws Exception {
        String target = serve(file(FILE.length));
        String mirror = serve(exchange -> {
            exchange.getResponseHeaders().add("Location", "http://" + target + "/disk?key=secret");
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        assertThatThrownBy(() -> download(mirror, List.of(mirror)))
                .isInstanceOf(ImageException.class)
                .hasMessageContaining(target + ": it has a private address")
                .hasMessageNotContaining("secret");
        assertThat(requests).hasValue(0);
        assertThat(download(mirror, List.of(mirror, target))).isEqualTo(FILE);
    }

    @Test
    void anIncompleteFileIsAFailure() throws Exception {
        String host = serve(file(FILE.length + 1));
        assertThatThrownBy(() -> download(host, List.of(host))).isInstanceOf(ImageException.class);
    }

    @Test
    void acceptsOnlyHttpWithoutCredentials() {
        assertThat(UrlDownload.parse("https://example.com/a.ova?key=1")).isPresent();
        assertThat(List.of("https://user:secret@example.com/a", "file:///a", "ftp://example.com/a", "http:///a", "a b"))
                .allMatch(url -> UrlDownload.parse(url).isEmpty());
    }

    private HttpHandler file(int announcedBytes) {
        return exchange -> {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(200, announcedBytes);
            exchange.getResponseBody().write(FILE);
            exchange.close();
        };
    }

    private static byte[] download(String host, List<String> allowed) throws Exception {
        URI url = URI.create("http://" + host + "/disk?key=secret");
        try (UrlDownload download = UrlDownload.open(url, AddressGuard.publicOnly(allowed))) {
            return download.readAllBytes();
        }
    }

    private String serve(HttpHandler handler) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", handler);
        server.start();
        servers.add(server);
        return "127.0.0.1:" + server.getAddress().getPort();
    }
}
