package dev.vt.backup.s3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.vt.api.node.BackupStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An S3 store on loopback with one bucket, {@code backups}, which has Object Lock. It checks the region of each request. */
public final class MockBucket implements AutoCloseable {
    public static final String REGION = "fr-par";

    /** How a store answers a request that is signed for another region. */
    public enum Provider {
        AWS(301, "<Code>PermanentRedirect</Code>"),
        GARAGE(
                400,
                "<Code>AuthorizationHeaderMalformed</Code><Message>Authorization header malformed, unexpected scope</Message>"
                        + "<Region>" + REGION + "</Region>"),
        SCALEWAY(
                400,
                "<Code>AuthorizationHeaderMalformed</Code><Message>The authorization header is malformed; the region"
                        + " 'us-east-1' is wrong; expecting '" + REGION + "'</Message>");

        private final int status;
        private final String error;

        Provider(int status, String error) {
            this.status = status;
            this.error = error;
        }
    }

    private final Provider provider;
    private final HttpServer server;
    private final Map<String, String> objects = new ConcurrentSkipListMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    public MockBucket(Provider provider) throws IOException {
        this.provider = provider;
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    public BackupStore store(String bucket, @Nullable String region) {
        String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
        return new BackupStore("main", "s3", null, endpoint, region, bucket, "prod", true, "id", "secret", null);
    }

    /** The method and path of each request. */
    public List<String> requests() {
        return List.copyOf(requests);
    }

    private void respond(HttpExchange exchange) throws IOException {
        String method = exchange.getRequestMethod();
        String path = exchange.getRequestURI().getPath();
        requests.add(method + " " + path);
        String content = content(exchange);
        String key = path.replaceFirst("^/[^/]*/?", "");
        if (!header(exchange, "Authorization").contains("/" + REGION + "/s3/")) {
            if (provider == Provider.AWS) {
                exchange.getResponseHeaders().set("x-amz-bucket-region", REGION);
            }
            send(exchange, provider.status, "<Error>" + provider.error + "</Error>");
        } else if (!path.matches("/backups(/.*)?")) {
            boolean created = method.equals("PUT") && key.isEmpty();
            send(exchange, created ? 200 : 404, created ? "" : error("NoSuchBucket"));
        } else if (key.isEmpty()) {
            send(exchange, 200, list(Objects.toString(exchange.getRequestURI().getQuery())));
        } else if (method.equals("PUT")) {
            boolean checked = header(exchange, "Content-MD5").equals(md5(content));
            if (checked) {
                objects.put(key, content);
            }
            send(exchange, checked ? 200 : 400, checked ? "" : error("InvalidRequest"));
        } else if (method.equals("DELETE")) {
            objects.remove(key);
            send(exchange, 204, "");
        } else {
            sendObject(exchange, objects.get(key));
        }
    }

    private static void sendObject(HttpExchange exchange, @Nullable String object) throws IOException {
        Matcher range = Pattern.compile("bytes=(\\d+)-(\\d+)").matcher(header(exchange, "Range"));
        if (object == null) {
            send(exchange, 404, error("NoSuchKey"));
        } else if (range.matches()) {
            send(
                    exchange,
                    206,
                    object.substring(Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2)) + 1));
        } else {
            send(exchange, 200, object);
        }
    }

    private String list(String query) {
        Matcher prefix = Pattern.compile("prefix=([^&]*)").matcher(query);
        String wanted = prefix.find() ? prefix.group(1) : "";
        return objects.entrySet().stream()
                .filter(object -> object.getKey().startsWith(wanted))
                .map(object -> "<Contents><Key>" + object.getKey() + "</Key><Size>"
                        + object.getValue().length() + "</Size></Contents>")
                .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"));
    }

    /** Without TLS, restic signs each chunk of an upload. */
    private static String content(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), ISO_8859_1);
        if (!header(exchange, "x-amz-content-sha256").startsWith("STREAMING")) {
            return body;
        }
        StringBuilder content = new StringBuilder();
        for (int at = 0, size = -1; size != 0; at += size + 2) {
            size = Integer.parseInt(body.substring(at, body.indexOf(';', at)), 16);
            at = body.indexOf('\n', at) + 1;
            content.append(body, at, at + size);
        }
        return content.toString();
    }

    private static String md5(String content) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(content.getBytes(ISO_8859_1)));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private static String error(String code) {
        return "<Error><Code>" + code + "</Code></Error>";
    }

    private static String header(HttpExchange exchange, String name) {
        return Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst(name), "");
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.getResponseHeaders().set("Last-Modified", "Wed, 02 Jan 2030 03:04:05 GMT");
            exchange.getResponseHeaders().set("ETag", "\"tag\"");
            if (exchange.getRequestMethod().equals("HEAD") || body.isEmpty()) {
                exchange.getResponseHeaders().set("Content-Length", String.valueOf(body.length()));
                exchange.sendResponseHeaders(status, -1);
            } else {
                exchange.sendResponseHeaders(status, body.length());
                exchange.getResponseBody().write(body.getBytes(ISO_8859_1));
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
