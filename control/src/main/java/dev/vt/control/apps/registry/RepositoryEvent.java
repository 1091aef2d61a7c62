package dev.vt.control.apps.registry;

import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.control.framework.resource.EventCodec;
import dev.vt.control.framework.resource.EventType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The events of a repository. */
sealed interface RepositoryEvent {
    EventCodec<RepositoryEvent> CODEC = EventCodec.of(RepositoryEvent.class, "repository");

    String DIGEST_PATTERN = "^sha256:[0-9a-f]{64}$";
    String TAG_PATTERN = "^[A-Za-z0-9_][A-Za-z0-9._-]{0,127}$";

    @EventType("repository.created")
    record Created(@Text(min = 1, max = 255) String path) implements RepositoryEvent {}

    /**
     * The manifest exists, regardless of the previous state, so concurrent pushes need no ordering.
     *
     * @param tag the tag that now points to it; null if none was given
     */
    @EventType("repository.manifest_pushed")
    record ManifestPushed(
            @Ref("digest") @Text(pattern = DIGEST_PATTERN) String digest,
            @Text(min = 1, max = 255) String mediaType,
            @Range(min = 0, max = 4 << 20) long sizeBytes,

            @Ref("digest") @Text(pattern = DIGEST_PATTERN) @Nullable
            String subject,

            @Ref("tag") @Text(pattern = TAG_PATTERN) @Nullable
            String tag,

            @Size(max = 500) List<Blob> blobs)
            implements RepositoryEvent {
        public ManifestPushed {
            blobs = List.copyOf(blobs);
        }

        static ManifestPushed of(PushedManifest manifest, @Nullable String tag) {
            return new ManifestPushed(
                    manifest.digest().toString(),
                    manifest.mediaType(),
                    manifest.sizeBytes(),
                    manifest.subject() == null ? null : manifest.subject().toString(),
                    tag,
                    manifest.blobs().stream()
                            .map(blob -> new Blob(blob.digest().toString(), blob.size()))
                            .toList());
        }
    }

    /** A blob that a manifest references. */
    record Blob(
            @Ref("digest") @Text(pattern = DIGEST_PATTERN) String digest,
            @Range(min = 0) long sizeBytes) {}

    @EventType("repository.tag_deleted")
    record TagDeleted(
            @Ref("tag") @Text(pattern = TAG_PATTERN) String tag) implements RepositoryEvent {}

    /** The manifest and all tags that point to it are deleted. */
    @EventType("repository.manifest_deleted")
    record ManifestDeleted(
            @Ref("digest") @Text(pattern = DIGEST_PATTERN) String digest) implements RepositoryEvent {}

    /** Retention gave up the content of a deleted manifest, even if releases refer to it. */
    @EventType("repository.manifest_freed")
    record ManifestFreed(
            @Ref("digest") @Text(pattern = DIGEST_PATTERN) String digest) implements RepositoryEvent {}
}
