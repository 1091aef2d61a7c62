package dev.vt.control.apps.release;

import dev.vt.control.apps.app.Apps;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.Manifest;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** The facade for releases. Thread-safe. */
public final class Releases {
    private final StateReader state;

    public Releases(StateReader state) {
        this.state = state;
    }

    public Optional<Release> find(OrgScope org, String id) {
        return state.read(handle -> handle.createQuery("SELECT * FROM releases WHERE org_id = :org AND id = :id")
                .bind("org", org.orgId())
                .bind("id", id)
                .map((row, context) -> Release.of(row))
                .findOne());
    }

    /** @throws ProblemException {@code not_found} if the org has none with this id */
    public Release require(OrgScope org, String id) {
        return find(org, id).orElseThrow(Refusals::notFound);
    }

    /** Finds the app's release with this content. There is at most one. */
    public Optional<Release> findSame(String appId, ReleaseImage image, Manifest manifest) {
        String content = ReleaseContent.key(image, manifest);
        return state.read(handle -> handle.createQuery("""
                        SELECT * FROM releases
                        WHERE app_id = :app AND image_digest = :digest AND manifest_hash = :hash ORDER BY number""")
                .bind("app", appId)
                .bind("digest", image.digest())
                .bind("hash", manifest.hash())
                .map((row, context) -> Release.of(row))
                .filter(release ->
                        ReleaseContent.key(release.image(), release.manifest()).equals(content))
                .findFirst());
    }

    /** The number the app's next release gets. */
    public int nextNumber(String appId) {
        return state.read(handle -> handle.createQuery(
                                "SELECT coalesce(max(number), 0) FROM releases WHERE app_id = :app")
                        .bind("app", appId)
                        .mapTo(Integer.class)
                        .one())
                + 1;
    }

    /** Returns a release of any org. Core projections may call this. */
    public static Optional<Release> find(Handle handle, String id) {
        return handle.createQuery("SELECT * FROM releases WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> Release.of(row))
                .findOne();
    }

    /** Returns the index and platform digests of the images that the releases of existing apps use. Scans all releases. */
    public static Set<String> imageDigests(Handle handle) {
        // Read first, so that a concurrent change can only make the result too large.
        Set<String> deletedApps = Apps.deletedIds(handle);
        return handle.createQuery("""
                        WITH live AS (SELECT image_digest, resolved_digests FROM releases WHERE app_id <> ALL(:deleted))
                        SELECT image_digest FROM live
                        UNION
                        SELECT d.value ->> 'digest' FROM live, jsonb_array_elements(resolved_digests::jsonb) d""")
                .bindArray("deleted", String.class, deletedApps)
                .mapTo(String.class)
                .set();
    }
}
