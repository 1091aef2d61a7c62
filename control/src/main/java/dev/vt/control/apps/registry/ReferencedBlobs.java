package dev.vt.control.apps.registry;

import dev.vt.control.apps.release.Releases;
import dev.vt.control.cluster.blob.BlobReferences;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobRef;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/**
 * Finds the manifests and blobs that must be stored. A deleted manifest still counts if it was deleted recently, or if a release of an
 * existing app uses it and retention has not freed it. Instances need no check, because an app can be deleted only when none of its
 * instances run. Thread-safe.
 */
public final class ReferencedBlobs implements BlobReferences {
    private static final String REFERENCED = """
            WITH kept AS (SELECT repository_id, digest, size_bytes FROM repository_manifests
                          WHERE last_event_id > :after
                            AND (deleted_at IS NULL OR deleted_at > :since OR freed_at > :since
                                 OR (freed_at IS NULL AND digest = ANY(:released))))
            SELECT digest, size_bytes FROM kept
            UNION
            SELECT b.digest, b.size_bytes FROM kept k
            JOIN repository_blobs b ON b.repository_id = k.repository_id AND b.manifest_digest = k.digest""";

    private final StateReader state;

    public ReferencedBlobs(StateReader state) {
        this.state = state;
    }

    @Override
    public long lastChange() {
        return state.read(handle -> handle.createQuery("SELECT COALESCE(MAX(last_event_id), 0) FROM repositories")
                .mapTo(Long.class)
                .one());
    }

    @Override
    public List<BlobRef> find(long afterEvent, Instant deletedSince) {
        return state.read(handle -> {
            // Only a deleted manifest depends on releases, so a push does not scan them.
            Set<String> released = anyDeleted(handle, afterEvent) ? Releases.imageDigests(handle) : Set.of();
            return handle.createQuery(REFERENCED)
                    .bind("after", afterEvent)
                    .bind("since", deletedSince.atOffset(ZoneOffset.UTC))
                    .bindArray("released", String.class, released)
                    .map((row, context) ->
                            new BlobRef(OciDigest.parse(row.getString("digest")), row.getLong("size_bytes")))
                    .list();
        });
    }

    /** Returns the images that have one of these blobs, sorted: {@code PATH:TAG}, or {@code PATH@DIGEST} for a manifest without a tag. */
    public List<String> imagesWith(Collection<BlobRef> blobs) {
        return state.read(handle -> handle.createQuery("""
                        WITH RECURSIVE affected AS (
                          SELECT repository_id, digest FROM repository_manifests WHERE digest = ANY(:digests)
                          UNION SELECT repository_id, manifest_digest FROM repository_blobs WHERE digest = ANY(:digests)
                          UNION SELECT b.repository_id, b.manifest_digest FROM affected a
                            JOIN repository_blobs b ON b.repository_id = a.repository_id AND b.digest = a.digest)
                        SELECT DISTINCT r.path || coalesce(':' || t.tag, '@' || a.digest) AS image FROM affected a
                          JOIN repositories r ON r.id = a.repository_id
                          LEFT JOIN repository_tags t ON t.repository_id = a.repository_id AND t.digest = a.digest
                        ORDER BY image""")
                .bindArray(
                        "digests",
                        String.class,
                        blobs.stream().map(blob -> blob.digest().toString()).toList())
                .mapTo(String.class)
                .list());
    }

    private static boolean anyDeleted(Handle handle, long afterEvent) {
        return handle.createQuery("""
                        SELECT EXISTS (SELECT 1 FROM repository_manifests
                                       WHERE last_event_id > :after AND deleted_at IS NOT NULL)""")
                .bind("after", afterEvent)
                .mapTo(Boolean.class)
                .one();
    }
}
