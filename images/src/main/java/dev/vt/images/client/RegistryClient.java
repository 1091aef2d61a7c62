package dev.vt.images.client;

import dev.vt.images.Descriptor;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.ImageReference;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.RegistryHost;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** A client for OCI registries that manages connections, retries and verification. Thread-safe. */
public final class RegistryClient implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(8);
    private static final String ACCEPT = String.join(
            ", ", MediaTypes.OCI_INDEX, MediaTypes.OCI_MANIFEST, MediaTypes.DOCKER_INDEX, MediaTypes.DOCKER_MANIFEST);

    private static final int MAX_HTTP_CLIENTS = 32;

    /** In order of last use. Guarded by this. */
    private final SequencedMap<RegistryTrust, HttpClient> clients = new LinkedHashMap<>();

    private final RegistryOptions options;
    private final Retries retries;

    public RegistryClient(RegistryOptions options, Retries retries) {
        this.options = options;
        this.retries = retries;
    }

    public RegistryClient(RegistryOptions options) {
        this(options, Retries.sleeping());
    }

    /** A manifest or index, byte for byte, with a verified digest. */
    public record FetchedManifest(String mediaType, OciDigest digest, byte[] content) {}

    /** A repository and the credentials to pull from it. */
    public final class Repository {
        private final RegistrySession session;
        private final ImageReference reference;

        private Repository(ImageReference reference, RegistrySession session) {
            this.reference = reference;
            this.session = session;
        }

        /**
         * Fetches a manifest or index by tag or digest.
         *
         * @throws ImageException {@code digest_mismatch} if it was requested by digest and does not match
         */
        public FetchedManifest manifest(String target) throws InterruptedException {
            try {
                return retries.run(() -> fetchManifest(target));
            } catch (ImageException e) {
                if (e.failure() != ImageFailure.NOT_FOUND) {
                    throw e;
                }
                String what =
                        OciDigest.isValid(target) ? "image " + reference.path() + "@" : "tag " + reference.path() + ":";
                throw new ImageException(
                        ImageFailure.NOT_FOUND, "registry " + session.registry() + " has no " + what + target, e);
            }
        }

        private FetchedManifest fetchManifest(String target) throws IOException, InterruptedException {
            HttpResponse<InputStream> response =
                    session.get(session.uri("manifests/" + target), Map.of("Accept", ACCEPT));
            byte[] content;
            try (InputStream body = new StallGuard(response.body(), options.stallTimeout())) {
                content = body.readNBytes(MediaTypes.MAX_MANIFEST_BYTES + 1);
            }
            if (content.length > MediaTypes.MAX_MANIFEST_BYTES) {
                throw new ImageException(ImageFailure.TOO_LARGE_COMPRESSED, "the manifest is larger than 4 MiB");
            }
            OciDigest digest = OciDigest.of(content);
            if (OciDigest.isValid(target) && !target.equals(digest.toString())) {
                throw new ImageException(ImageFailure.DIGEST_MISMATCH, "the manifest does not match its digest");
            }
            Optional<String> type = response.headers().firstValue("Content-Type");
            return new FetchedManifest(
                    type.map(RegistryClient::withoutParameters).orElse(""), digest, content);
        }

        /** Reads a small blob, such as an image configuration, into memory. */
        public byte[] smallBlob(Descriptor blob) throws InterruptedException {
            if (blob.size() > MediaTypes.MAX_MANIFEST_BYTES) {
                throw new ImageException(ImageFailure.TOO_LARGE_COMPRESSED, "the configuration is larger than 4 MiB");
            }
            return retries.run(() -> {
                HttpResponse<InputStream> response = session.get(session.uri("blobs/" + blob.digest()), Map.of());
                byte[] content;
                try (InputStream body = new StallGuard(response.body(), options.stallTimeout())) {
                    content = body.readNBytes((int) blob.size() + 1);
                }
                if (content.length < blob.size()) {
                    throw new IOException("the registry sent an incomplete blob");
                }
                if (content.length != blob.size() || !OciDigest.of(content).equals(blob.digest())) {
                    throw new ImageException(ImageFailure.DIGEST_MISMATCH, "a blob does not match its digest or size");
                }
                return content;
            });
        }

        /**
         * Downloads a blob into a file, resuming an earlier attempt, and verifies its size and digest.
         *
         * @param partial the file to write; deleted if its content is wrong
         * @param limit timeout for the whole download
         */
        public void download(Descriptor blob, Path partial, Duration limit) throws InterruptedException {
            BlobDownload download = new BlobDownload(session, blob, partial, options.stallTimeout(), limit);
            try {
                retries.run(
                        () -> {
                            download.attempt();
                            return true;
                        },
                        download::received);
            } finally {
                download.close();
            }
        }

        RegistrySession session() {
            return session;
        }

        public ImageReference reference() {
            return reference;
        }
    }

    public Repository repository(ImageReference reference, RegistryCredentials credentials, RegistryRoute route) {
        return new Repository(reference, session(reference.host(), reference.path(), credentials, route, "pull"));
    }

    Repository writableRepository(ImageReference reference, RegistryCredentials credentials, RegistryRoute route) {
        return new Repository(reference, session(reference.host(), reference.path(), credentials, route, "pull,push"));
    }

    /**
     * Checks that the registry is reachable and accepts the credentials, as {@code docker login} does.
     *
     * @throws ImageException with the cause if it does not
     */
    public void verifyLogin(RegistryHost host, RegistryCredentials credentials, RegistryRoute route)
            throws InterruptedException {
        RegistrySession session = session(host.toString(), "", credentials, route, "");
        retries.run(() -> {
            RegistrySession.discard(session.get(session.root(), Map.of()));
            return true;
        });
    }

    /** The realm in which the registry asks for credentials; empty if it asks for none. Sends no credentials. */
    public Optional<String> realm(RegistryHost host, RegistryRoute route) throws InterruptedException {
        RegistrySession session = session(host.toString(), "", RegistryCredentials.anonymous(), route, "");
        return retries.run(session::challenges).stream()
                .flatMap(challenge -> Stream.ofNullable(challenge.parameters().get("realm")))
                .findFirst();
    }

    private RegistrySession session(
            String host, String path, RegistryCredentials credentials, RegistryRoute route, String actions) {
        return new RegistrySession(http(route.trust()), options, host, path, credentials, route, actions);
    }

    /** An evicted client is not closed: pulls may still use it, and the JDK shuts it down once it is unreferenced. */
    private synchronized HttpClient http(RegistryTrust trust) {
        HttpClient client = clients.get(trust);
        if (client == null) {
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .connectTimeout(CONNECT_TIMEOUT)
                    .sslContext(trust.context())
                    .build();
        }
        clients.putLast(trust, client);
        if (clients.size() > MAX_HTTP_CLIENTS) {
            clients.pollFirstEntry();
        }
        return client;
    }

    Retries retries() {
        return retries;
    }

    @Override
    public synchronized void close() {
        clients.values().forEach(HttpClient::shutdownNow);
    }

    private static String withoutParameters(String contentType) {
        int semicolon = contentType.indexOf(';');
        return semicolon < 0
                ? contentType.strip()
                : contentType.substring(0, semicolon).strip();
    }
}
