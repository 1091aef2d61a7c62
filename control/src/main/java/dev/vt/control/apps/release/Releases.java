package dev.vt.control.apps.release;

import static java.util.Objects.requireNonNull;

import dev.vt.control.apps.app.Apps;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.cluster.metadata.Clusters;
import dev.vt.control.framework.http.Location;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.LocalSources;
import dev.vt.manifest.Manifest;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;

/** The facade for releases. Thread-safe. */
public final class Releases {
    /** One row for each image of each release. */
    private static final String IMAGES = """
            (SELECT id, org_id, app_id, env_id, number, image_ref, image_digest, resolved_digests::jsonb FROM releases
             UNION ALL
             SELECT id, org_id, app_id, env_id, number, p.value ->> 'image_ref', p.value ->> 'image_digest', p.value -> 'resolved_digests'
             FROM releases, jsonb_each(process_images::jsonb) p) images""";

    private static final int ALIASES_LEVEL = 6;

    /** A server below this level would start a process with the reference in place of the secret. */
    private static final int SUBSTITUTION_LEVEL = 6;

    private static final int UDP_LEVEL = 6;

    private static final int BIND_MOUNTS_LEVEL = 6;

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
    public Optional<Release> findSame(String appId, ReleaseImages images, Manifest manifest) {
        String content = ReleaseContent.key(images, manifest);
        return state.read(handle -> handle.createQuery("""
                        SELECT * FROM releases
                        WHERE app_id = :app AND image_digest = :digest AND manifest_hash = :hash ORDER BY number""")
                .bind("app", appId)
                .bind("digest", images.app().imageDigest())
                .bind("hash", manifest.hash())
                .map((row, context) -> Release.of(row))
                .filter(release ->
                        ReleaseContent.key(release.images(), release.manifest()).equals(content))
                .findFirst());
    }

    /** Whether a release that the caller's grants make visible has this image. */
    public boolean anyUses(OrgScope org, ReleaseImage image) {
        return state
                .read(handle -> handle.select(
                                "SELECT * FROM releases WHERE id IN (SELECT id FROM " + IMAGES
                                        + " WHERE org_id = ? AND image_digest = ?)",
                                org.orgId(),
                                image.digest())
                        .map((row, _) -> AggregateRow.of(row))
                        .list())
                .stream()
                .anyMatch(release -> org.reach().containsOrHasParent(release.id(), Location.of(release.owner())));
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

    /**
     * An image of a release.
     *
     * @param digests the digest that the reference resolved to, and those of its platforms
     * @param recent whether the release is among the newest of an existing app or preview
     */
    public record ImageUse(String releaseId, String orgId, String imageRef, List<String> digests, boolean recent) {}

    /** Returns the images of all releases, including those of deleted apps. */
    public static List<ImageUse> images(Handle handle, int recentPerApp) {
        return handle.createQuery("""
                        SELECT id, org_id, image_ref,
                          image_digest || ARRAY(SELECT d.value ->> 'digest' FROM jsonb_array_elements(resolved_digests) d) AS digests,
                          coalesce(env_id, app_id) <> ALL(:deleted)
                          AND dense_rank() OVER (PARTITION BY app_id, env_id ORDER BY number DESC) <= :count AS recent
                        FROM\s""" + IMAGES)
                .bindArray("deleted", String.class, deletedOwners(handle))
                .bind("count", recentPerApp)
                .map((row, context) -> new ImageUse(
                        row.getString("id"),
                        row.getString("org_id"),
                        row.getString("image_ref"),
                        List.of((String[]) row.getArray("digests").getArray()),
                        row.getBoolean("recent")))
                .list();
    }

    /** Returns the index and platform digests of the images that the releases of existing apps and previews use. Scans all releases. */
    public static Set<String> imageDigests(Handle handle) {
        // Read first, so that a concurrent change can only make the result too large.
        Set<String> deleted = deletedOwners(handle);
        return handle.createQuery("WITH live AS (SELECT * FROM " + IMAGES
                        + " WHERE coalesce(env_id, app_id) <> ALL(:deleted)) " + """
                        SELECT image_digest FROM live
                        UNION
                        SELECT d.value ->> 'digest' FROM live, jsonb_array_elements(resolved_digests) d""")
                .bindArray("deleted", String.class, deleted)
                .mapTo(String.class)
                .set();
    }

    /** Returns the ids of the deleted apps, and of the deleted environments that own releases. */
    private static Set<String> deletedOwners(Handle handle) {
        Set<String> ids = new HashSet<>(Apps.deletedIds(handle));
        ids.addAll(Envs.deletedAmong(
                handle,
                handle.createQuery("SELECT DISTINCT env_id FROM releases WHERE env_id IS NOT NULL")
                        .mapTo(String.class)
                        .list()));
        return ids;
    }

    /**
     * Adds a release to the draft, unless the app has one with this content. Returns it as the view will show it.
     *
     * @param app with an environment for the release of a preview, which no other environment can run
     */
    public Release create(Draft draft, Owner app, ReleaseImages images, Manifest manifest) {
        requireSupported(manifest);
        String appId = requireNonNull(app.appId());
        ReleaseCommand.Create command = new ReleaseCommand.Create(images, manifest);
        String digest = images.app().imageDigest();
        String hash = manifest.hash();
        Optional<Release> same = findSame(appId, images, manifest);
        String id = same.map(Release::id).orElseGet(() -> draft.newId("rel"));
        ReleaseDecider.Facts facts = new ReleaseDecider.Facts(
                same.<ReleaseState>map(r -> new ReleaseState.Released(r.number(), digest, hash))
                        .orElse(new ReleaseState.Absent()),
                nextNumber(appId),
                images.all().stream()
                        .mapToInt(image -> Json.bytes(image.imageConfig()).length)
                        .sum());
        AggregateKey key = Release.key(id);
        draft.id("app", appId).id("release", id).resource(id);
        boolean created = draft.decided(
                ReleaseDecider.decide(new ReleaseState.Absent(), command, facts),
                event -> ReleaseEvent.CODEC.encode(key, app, event));
        if (created) {
            draft.target(key, 0)
                    .race(new Precondition.Claim("release_content:" + appId, ReleaseContent.key(images, manifest), key))
                    .race(new Precondition.Claim("release_number:" + appId, Integer.toString(facts.nextNumber()), key))
                    .created()
                    .change(new Change("create", "release", id, "v" + facts.nextNumber(), "created", false));
        }
        AggregateRow row = new AggregateRow(
                id, app.orgId(), app.projectId(), appId, app.envId(), 1, draft.now(), draft.now(), null, 0);
        return same.orElse(new Release(
                row,
                facts.nextNumber(),
                images,
                manifest.normalized().path("schema_version").asText(),
                hash,
                manifest));
    }

    private void requireSupported(Manifest manifest) {
        if (manifest.usesBindMounts() && new Clusters(state).require().featureLevel() < BIND_MOUNTS_LEVEL) {
            throw new ProblemException(Problem.of(
                            ErrorCode.NOT_SUPPORTED,
                            "shared volumes, subpaths and nested mounts require feature level " + BIND_MOUNTS_LEVEL
                                    + ", which not all servers support yet")
                    .withHint("run the same version on every server: vt cluster servers"));
        }
        if (manifest.hasUdpPorts() && new Clusters(state).require().featureLevel() < UDP_LEVEL) {
            throw new ProblemException(Problem.of(
                            ErrorCode.NOT_SUPPORTED,
                            "UDP ports require feature level " + UDP_LEVEL + ", which not all servers support yet")
                    .withHint("run the same version on every server: vt cluster servers"));
        }
        if (manifest.substitutesSecrets() && new Clusters(state).require().featureLevel() < SUBSTITUTION_LEVEL) {
            throw new ProblemException(Problem.of(
                            ErrorCode.NOT_SUPPORTED,
                            "substitute_secrets requires feature level " + SUBSTITUTION_LEVEL
                                    + ", which not all servers support yet")
                    .withHint("run the same version on every server: vt cluster servers"));
        }
        if (!LocalSources.of(manifest).isEmpty()) {
            throw new ProblemException(Problem.of(
                            ErrorCode.NOT_SUPPORTED, "build and copy.source of a process need the files of the project")
                    .withHint("vt deploy"));
        }
        if (manifest.effective("").processes().values().stream()
                        .anyMatch(process -> process.settings().hasAliasesOrCopies())
                && new Clusters(state).require().featureLevel() < ALIASES_LEVEL) {
            throw new ProblemException(Problem.of(
                            ErrorCode.NOT_SUPPORTED,
                            "aliases and copy require feature level " + ALIASES_LEVEL
                                    + ", which not all servers support yet")
                    .withHint("run the same version on every server: vt cluster servers"));
        }
    }
}
