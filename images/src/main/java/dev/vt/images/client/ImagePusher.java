package dev.vt.images.client;

import dev.vt.images.Descriptor;
import dev.vt.images.ImageException;
import dev.vt.images.ImageFailure;
import dev.vt.images.ImageReference;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.RegistryCredentials;
import dev.vt.images.layout.ImageLayout;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Pushes a local image. Blobs that the repository has are not sent again. */
public final class ImagePusher {
    /** Receives the progress of a push, on any thread. */
    public interface Listener {
        Listener NONE = new Listener() {};

        default void exists(Descriptor blob) {}

        default void sending(Descriptor blob, long bytes) {}

        default void stored(Descriptor blob) {}
    }

    private final RegistryClient registries;
    private final Listener listener;

    public ImagePusher(RegistryClient registries) {
        this(registries, Listener.NONE);
    }

    public ImagePusher(RegistryClient registries, Listener listener) {
        this.registries = registries;
        this.listener = listener;
    }

    /** Pushes the only image of an OCI layout over the default route. */
    public OciDigest push(Path layoutDirectory, ImageReference reference, RegistryCredentials credentials)
            throws InterruptedException {
        try {
            return push(ImageLayout.open(layoutDirectory), reference, credentials, RegistryRoute.DEFAULT);
        } catch (IOException e) {
            throw new UncheckedIOException("the image layout could not be read", e);
        }
    }

    /**
     * Pushes the image under the reference's tag, or its digest if it has one.
     *
     * @return the digest of the pushed manifest or index
     * @throws ImageException if the image is damaged, or the registry refuses or is unreachable
     */
    public OciDigest push(
            ImageLayout layout, ImageReference reference, RegistryCredentials credentials, RegistryRoute route)
            throws IOException, InterruptedException {
        RegistrySession session =
                registries.writableRepository(reference, credentials, route).session();
        pushManifest(session, layout, layout.image(), reference.target());
        return layout.image().digest();
    }

    private void pushManifest(RegistrySession session, ImageLayout layout, Descriptor manifest, String target)
            throws IOException, InterruptedException {
        for (Descriptor child : layout.children(manifest)) {
            if (MediaTypes.INDEXES.contains(manifest.mediaType())) {
                pushManifest(session, layout, child, child.digest().toString());
            } else {
                pushBlob(session, layout, child);
            }
        }
        byte[] content = layout.read(manifest);
        registries.retries().run(() -> {
            RegistrySession.discard(session.exchange(
                    "PUT",
                    session.uri("manifests/" + target),
                    Map.of("Content-Type", manifest.mediaType()),
                    BodyPublishers.ofByteArray(content)));
            return true;
        });
    }

    private void pushBlob(RegistrySession session, ImageLayout layout, Descriptor blob)
            throws IOException, InterruptedException {
        Path file = layout.verifiedBlob(blob);
        registries.retries().run(() -> {
            if (exists(session, blob)) {
                listener.exists(blob);
            } else {
                upload(session, blob, file);
                listener.stored(blob);
            }
            return true;
        });
    }

    private static boolean exists(RegistrySession session, Descriptor blob) throws IOException, InterruptedException {
        try {
            RegistrySession.discard(
                    session.exchange("HEAD", session.uri("blobs/" + blob.digest()), Map.of(), BodyPublishers.noBody()));
            return true;
        } catch (ImageException e) {
            if (e.failure() == ImageFailure.NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    private void upload(RegistrySession session, Descriptor blob, Path file) throws IOException, InterruptedException {
        URI uploads = session.uri("blobs/uploads/");
        HttpResponse<InputStream> started = session.exchange("POST", uploads, Map.of(), BodyPublishers.noBody());
        RegistrySession.discard(started);
        String location = started.headers().firstValue("Location").orElse("");
        URI upload =
                session.resolve(uploads, location + (location.contains("?") ? "&" : "?") + "digest=" + blob.digest());
        BodyPublisher body = blob.size() == 0
                ? BodyPublishers.noBody()
                : BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(() -> reported(blob, file)), blob.size());
        RegistrySession.discard(
                session.exchange("PUT", upload, Map.of("Content-Type", "application/octet-stream"), body));
    }

    private InputStream reported(Descriptor blob, Path file) {
        try {
            return new FilterInputStream(Files.newInputStream(file)) {
                private long sent;

                @Override
                public int read(byte[] buffer, int offset, int length) throws IOException {
                    int n = super.read(buffer, offset, length);
                    if (n > 0) {
                        sent += n;
                        listener.sending(blob, sent);
                    }
                    return n;
                }
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
