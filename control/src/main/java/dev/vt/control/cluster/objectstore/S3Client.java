package dev.vt.control.cluster.objectstore;

import dev.vt.api.node.BackupStore;
import dev.vt.kernel.Digests;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends signed requests to one bucket, and repeats those that fail temporarily. Every request must be safe to repeat. Thread-safe; calls block. */
final class S3Client implements AutoCloseable {
    static final String DEFAULT_REGION = "us-east-1";

    private static final Logger log = LoggerFactory.getLogger(S3Client.class);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** An upload may be this slow before it times out. */
    private static final long MIN_BYTES_PER_SECOND = 128 << 10;

    private static final Set<Integer> TEMPORARY_STATUSES = Set.of(408, 429, 500, 502, 503, 504);
    private static final Pattern AWS_REGION = Pattern.compile("s3[.-](?:dualstack\\.)?([a-z0-9-]+)\\.amazonaws\\.com");
    private static final Pattern ERROR_CODE = Pattern.compile("<Code>(\\w{1,64})</Code>");

    /**
     * The limits on waiting.
     *
     * @param timeout for a response, and for a download that makes no progress
     * @param backoff the pause before each retry
     */
    record Timing(Duration timeout, List<Duration> backoff) {
        static final Timing DEFAULT = new Timing(
                Duration.ofSeconds(30), List.of(Duration.ofMillis(250), Duration.ofSeconds(1), Duration.ofSeconds(4)));
    }

    /** The content of a request. */
    record Body(HttpRequest.BodyPublisher content, String sha256) {
        static final Body NONE = new Body(BodyPublishers.noBody(), Digests.sha256Hex(new byte[0]));

        static Body of(byte[] bytes) {
            return new Body(BodyPublishers.ofByteArray(bytes), Digests.sha256Hex(bytes));
        }

        static Body of(Path file) throws IOException {
            MessageDigest digest = Digests.newSha256();
            try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
                in.transferTo(OutputStream.nullOutputStream());
            }
            return new Body(BodyPublishers.ofFile(file), HexFormat.of().formatHex(digest.digest()));
        }
    }

    /** An error response. It has only the error code, because the rest of the body can repeat parts of the credentials. */
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        private final int status;
        private final String code;

        private RefusedException(String request, int status, String code) {
            super(request + " with status " + status + (code.isEmpty() ? "" : " (" + code + ")"));
            this.status = status;
            this.code = code;
        }

        boolean isNotFound() {
            return status == 404;
        }

        boolean isNoSuchBucket() {
            return code.equals("NoSuchBucket");
        }

        private boolean isTemporary() {
            return TEMPORARY_STATUSES.contains(status) || code.equals("RequestTimeout");
        }
    }

    private final String bucketUrl;
    private final S3Signature signature;
    private final HttpClient http;
    private final Clock clock;
    private final Timing timing;

    S3Client(BackupStore store, Clock clock, Timing timing) throws IOException {
        String keyId = store.accessKeyId();
        String secret = store.secretAccessKey();
        if (keyId == null || secret == null) {
            throw new IOException("the store has no credentials");
        }
        // The HTTP client would quote an invalid header, and with it the key id, in an exception.
        if (!(keyId + Objects.requireNonNullElse(store.region(), "")).matches("\\p{Graph}+")) {
            throw new IOException(
                    "the access key id or the region of the store contains a space or a special character");
        }
        URI endpoint = URI.create(Objects.requireNonNull(store.endpoint()));
        int defaultPort = endpoint.getScheme().equals("https") ? 443 : 80;
        String authority = endpoint.getRawAuthority().replaceFirst(":" + defaultPort + "$", "");
        Matcher aws = AWS_REGION.matcher(authority);
        this.bucketUrl = endpoint.getScheme() + "://"
                + (store.pathStyle() ? authority + "/" + store.bucket() : store.bucket() + "." + authority) + "/";
        this.signature = new S3Signature(
                keyId,
                secret,
                Objects.requireNonNullElse(store.region(), aws.matches() ? aws.group(1) : DEFAULT_REGION));
        this.clock = clock;
        this.timing = timing;
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_TIMEOUT);
        String ca = store.ca();
        this.http = (ca == null ? client : client.sslContext(trusting(ca))).build();
    }

    private static SSLContext trusting(String pem) throws IOException {
        try {
            KeyStore anchors = KeyStore.getInstance(KeyStore.getDefaultType());
            anchors.load(null, null);
            for (Certificate certificate : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)))) {
                anchors.setCertificateEntry("ca-" + anchors.size(), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(anchors);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("the CA certificate of the store is not valid PEM", e);
        }
    }

    String region() {
        return signature.region();
    }

    /**
     * @param path relative to the bucket, with its query encoded and sorted by name
     * @throws RefusedException unless the status is 2xx
     */
    HttpResponse<byte[]> send(String method, String path, Body body) throws IOException {
        return withRetries(method, path, body, null);
    }

    /** Writes an object to a file, which is replaced. */
    void download(String path, Path target) throws IOException {
        withRetries("GET", path, Body.NONE, target);
    }

    private HttpResponse<byte[]> withRetries(String method, String path, Body body, @Nullable Path target)
            throws IOException {
        try {
            for (Duration pause : timing.backoff()) {
                try {
                    return attempt(method, path, body, target);
                } catch (IOException e) {
                    if (e instanceof RefusedException refused && !refused.isTemporary()) {
                        throw e;
                    }
                    log.debug("retrying a request to the backup store method={}", method, e);
                }
                Thread.sleep(pause);
            }
            return attempt(method, path, body, target);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + bucketUrl, e);
        }
    }

    private HttpResponse<byte[]> attempt(String method, String path, Body body, @Nullable Path target)
            throws IOException, InterruptedException {
        URI uri = URI.create(bucketUrl + path);
        HttpRequest.Builder request = HttpRequest.newBuilder(uri).method(method, body.content());
        signature.headers(method, uri, body.sha256(), clock.instant()).forEach(request::header);
        if (target != null) {
            Files.deleteIfExists(target);
        }
        HttpResponse<byte[]> response = await(
                http.sendAsync(
                        request.build(),
                        head -> target != null && head.statusCode() == 200
                                ? BodySubscribers.mapping(BodySubscribers.ofFile(target), file -> new byte[0])
                                : BodySubscribers.ofByteArray()),
                timing.timeout().plusSeconds(body.content().contentLength() / MIN_BYTES_PER_SECOND),
                target);
        if (response.statusCode() / 100 != 2) {
            Matcher code = ERROR_CODE.matcher(new String(response.body(), StandardCharsets.UTF_8));
            throw new RefusedException(
                    bucketUrl + " refused a " + method + " request",
                    response.statusCode(),
                    code.find() ? code.group(1) : "");
        }
        return response;
    }

    /** Unlike the timeout of a request, this one includes the body. It restarts while {@code target} grows. */
    private <T> T await(CompletableFuture<T> response, Duration timeout, @Nullable Path target)
            throws IOException, InterruptedException {
        try {
            for (long received = 0; ; ) {
                try {
                    return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    long size = target == null ? 0 : target.toFile().length();
                    if (size == received) {
                        throw new IOException(bucketUrl + " did not respond within " + timeout.toSeconds() + " s", e);
                    }
                    received = size;
                }
            }
        } catch (ExecutionException e) {
            throw new IOException("cannot reach " + bucketUrl + ": " + e.getCause(), e);
        } finally {
            response.cancel(true);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
