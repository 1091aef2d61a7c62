package dev.vt.backup.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.vt.api.node.BackupStore;
import dev.vt.backup.s3.S3Client;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the store against scripted responses. */
class S3StoreTest {
    private static final Response OK = new Response(200, "");
    private static final Response BUSY = error(503, "SlowDown");
    private static final Response STALLED = new Response(200, "the start of a body that never ends");
    private static final Response STARTED = new Response(
            200, "<InitiateMultipartUploadResult><UploadId>u/1</UploadId></InitiateMultipartUploadResult>");

    private record Response(int status, String body) {}

    @TempDir
    Path temp;

    private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private ObjectStore store;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        store = open(Duration.ofSeconds(30));
    }

    @AfterEach
    void stop() {
        store.close();
        server.stop(0);
    }

    @Test
    void aTemporaryErrorIsRetriedALimitedNumberOfTimes() throws IOException {
        script(BUSY, error(400, "RequestTimeout"), new Response(200, "content"));
        assertThat(store.get("a", temp.resolve("a"))).isTrue();
        assertThat(temp.resolve("a")).hasContent("content");

        script(BUSY, BUSY, BUSY, OK);
        assertThatThrownBy(() -> store.delete("a")).hasMessageEndingWith("status 503 (SlowDown)");
    }

    @Test
    void aRefusalIsNotRetriedAndShowsOnlyItsCode() {
        script(error(403, "SignatureDoesNotMatch"));
        assertThatThrownBy(() -> store.get("a", temp.resolve("a")))
                .hasMessageEndingWith("refused a GET request with status 403 (SignatureDoesNotMatch)")
                .hasNoCause();
        assertThat(requests).hasSize(1);
    }

    @Test
    void aStalledDownloadStartsAgain() throws IOException {
        script(STALLED, new Response(200, "content"), new Response(200, "content"));
        try (ObjectStore impatient = open(Duration.ofMillis(700))) {
            assertThat(impatient.get("a", temp.resolve("a"))).isTrue();
        }
        assertThat(temp.resolve("a")).hasContent("content");
    }

    @Test
    void aMissingBucketIsNamedAndNotCreated() throws IOException {
        Response missing = error(404, "NoSuchBucket");
        script(missing, missing, missing, missing);
        Path file = file(3);
        List<ThrowingCallable> operations = List.of(
                () -> store.list(""),
                () -> store.put("a", file),
                () -> store.get("a", temp.resolve("a")),
                () -> store.delete("a"));
        for (ThrowingCallable operation : operations) {
            assertThatThrownBy(operation).hasMessageStartingWith("bucket b does not exist at http://127.0.0.1:");
        }
        assertThat(requests).hasSize(4);
    }

    @Test
    void aListFollowsItsPages() throws IOException {
        script(
                page("p/x/2", "<IsTruncated>true</IsTruncated><NextContinuationToken>a+b=</NextContinuationToken>"),
                page("p/x/1", ""));
        assertThat(store.list("x/")).extracting(ObjectStore.Entry::key).containsExactly("x/1", "x/2");
        assertThat(requests.getLast()).startsWith("GET /b/?continuation-token=a%2Bb%3D&list-type=2&prefix=p%2Fx%2F ");
    }

    @Test
    void aPageOfAnotherServerIsNotAnEmptyList() {
        script(new Response(200, "<html></html>"), new Response(404, "<html></html>"));
        assertThatThrownBy(() -> store.list("")).hasMessage("the store returned html instead of ListBucketResult");
        assertThatThrownBy(() -> store.list("")).hasMessageEndingWith("status 404");
    }

    @Test
    void aLargeObjectIsUploadedInPartsAndOnlyAFailedPartIsRepeated() throws IOException {
        script(STARTED, OK, OK, OK, OK, BUSY, OK, new Response(200, "<CompleteMultipartUploadResult/>"));
        store.put("a", file(S3Store.MAX_SINGLE_UPLOAD + 1));
        assertThat(requests.subList(4, 7))
                .containsExactly(
                        "PUT /b/p/a?partNumber=4&uploadId=u%2F1 16777216 bytes",
                        "PUT /b/p/a?partNumber=5&uploadId=u%2F1 1 bytes",
                        "PUT /b/p/a?partNumber=5&uploadId=u%2F1 1 bytes");
        assertThat(requests.getLast()).startsWith("POST /b/p/a?uploadId=u%2F1 ");
    }

    @Test
    void aFailedUploadIsAborted() {
        script(STARTED, error(403, "QuotaExceeded"), OK);
        assertThatThrownBy(() -> store.put("a", file(S3Store.MAX_SINGLE_UPLOAD + 1)))
                .hasMessageContaining("QuotaExceeded");
        assertThat(requests.getLast()).startsWith("DELETE /b/p/a?uploadId=u%2F1 ");
    }

    private ObjectStore open(Duration timeout) throws IOException {
        String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
        return new S3Store(
                new BackupStore("main", "s3", null, endpoint, "eu-west-1", "b", "p", true, "key-id", "secret", null),
                Clock.systemUTC(),
                new S3Client.Timing(timeout, List.of(Duration.ZERO, Duration.ZERO)));
    }

    private void script(Response... next) {
        responses.addAll(List.of(next));
    }

    private void respond(HttpExchange exchange) throws IOException {
        long received = exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
        requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + received + " bytes");
        Response response = responses.remove();
        exchange.getResponseHeaders().add("ETag", "\"tag\"");
        exchange.sendResponseHeaders(response.status(), 0);
        exchange.getResponseBody().write(response.body().getBytes(UTF_8));
        exchange.getResponseBody().flush();
        if (!response.equals(STALLED)) {
            exchange.close();
        }
    }

    private static Response error(int status, String code) {
        return new Response(status, "<Error><Code>" + code + "</Code><AWSAccessKeyId>key-id</AWSAccessKeyId></Error>");
    }

    private static Response page(String key, String rest) {
        return new Response(
                200,
                "<ListBucketResult><Contents><Key>" + key
                        + "</Key><LastModified>2030-01-02T03:04:05.000Z</LastModified></Contents>" + rest
                        + "</ListBucketResult>");
    }

    private Path file(long size) throws IOException {
        Path file = Files.createTempFile(temp, "object", "");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength(size);
        }
        return file;
    }
}
