package dev.vt.control.apps.registry;

import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.Leadership;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.org.Orgs;
import dev.vt.control.iam.quota.Dimension;
import dev.vt.control.iam.quota.Quotas;
import dev.vt.eventlog.Actor;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.Owner;
import dev.vt.eventlog.Precondition;
import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobRef;
import dev.vt.images.registry.RegistryAccess;
import dev.vt.images.registry.RegistryCatalog;
import dev.vt.images.registry.RegistryException;
import dev.vt.images.registry.RegistryException.Code;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Problem;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The registry's catalog, backed by the event log. Reads use this server's views; writes must run on the leader.
 * Thread-safe.
 */
final class Repositories implements RegistryCatalog {
    private static final String OF_MANIFEST =
            " FROM repositories r JOIN repository_manifests m ON m.repository_id = r.id"
                    + " WHERE r.id = ANY(:ids) AND m.digest = :digest";

    /** The feature level from which several repositories may have had the same path. */
    private static final int PATH_REUSE_LEVEL = 6;

    /** @param orgId empty for a repository of the cluster */
    private record Repository(String id, String orgId) {}

    private final StateReader state;
    private final SystemMutations mutations;
    private final Leadership leadership;
    private final IntSupplier featureLevel;

    Repositories(StateReader state, SystemMutations mutations, Leadership leadership, IntSupplier featureLevel) {
        this.state = state;
        this.mutations = mutations;
        this.leadership = leadership;
        this.featureLevel = featureLevel;
    }

    /** Returns the id of the org that owns the repository, or empty if either does not exist. */
    Optional<String> owner(String path) {
        return owner(state, path);
    }

    /** @param orgId the required owner; empty for any */
    static boolean holds(StateReader state, String orgId, String path, String digest) {
        return state.read(
                handle -> handle.createQuery("SELECT m.digest" + OF_MANIFEST + " AND (:org = '' OR r.org_id = :org)")
                        .bindArray("ids", String.class, visibleIds(handle, path, true))
                        .bind("digest", digest)
                        .bind("org", orgId)
                        .mapTo(String.class)
                        .findFirst()
                        .isPresent());
    }

    static Optional<String> owner(StateReader state, String path) {
        return state.read(handle -> owner(handle, path));
    }

    private static Optional<String> owner(Handle handle, String path) {
        return current(handle, path).map(Repository::orgId).filter(orgId -> !orgId.isEmpty());
    }

    /** Hides the recent uploads of a deleted org. The substitute has no slash, so it is no org's repository. */
    @Override
    public String uploadPath(String repository) {
        List<Repository> orphans = state.read(handle -> orphans(handle, withPath(handle, repository)));
        return orphans.isEmpty() ? repository : orphans.getFirst().id() + "-" + orphans.size();
    }

    @Override
    public Optional<Manifest> byTag(String repository, String tag) {
        return state.read(handle -> handle.createQuery("SELECT m.digest, m.media_type, m.size_bytes FROM repositories r"
                        + " JOIN repository_tags t ON t.repository_id = r.id"
                        + " JOIN repository_manifests m ON m.repository_id = r.id AND m.digest = t.digest"
                        + " WHERE r.id = ANY(:ids) AND t.tag = :tag AND m.deleted_at IS NULL")
                .bindArray("ids", String.class, visibleIds(handle, repository, false))
                .bind("tag", tag)
                .map((row, context) -> manifest(row))
                .findOne());
    }

    @Override
    public Optional<Manifest> byDigest(String repository, OciDigest digest, boolean deletedToo) {
        return state.read(handle -> handle.createQuery("SELECT m.digest, m.media_type, m.size_bytes" + OF_MANIFEST
                        + " AND (:deleted OR m.deleted_at IS NULL) LIMIT 1")
                .bindArray("ids", String.class, visibleIds(handle, repository, deletedToo))
                .bind("digest", digest.toString())
                .bind("deleted", deletedToo)
                .map((row, context) -> manifest(row))
                .findOne());
    }

    @Override
    public Optional<BlobRef> blob(String repository, OciDigest digest, boolean deletedToo) {
        return state.read(handle -> handle.createQuery(
                        "SELECT b.digest, b.size_bytes FROM repositories r"
                                + " JOIN repository_blobs b ON b.repository_id = r.id"
                                + " JOIN repository_manifests m ON m.repository_id = r.id AND m.digest = b.manifest_digest"
                                + " WHERE r.id = ANY(:ids) AND b.digest = :digest AND (:deleted OR m.deleted_at IS NULL) LIMIT 1")
                .bindArray("ids", String.class, visibleIds(handle, repository, deletedToo))
                .bind("digest", digest.toString())
                .bind("deleted", deletedToo)
                .map((row, context) -> blob(row))
                .findOne());
    }

    @Override
    public Optional<List<String>> tags(String repository, String after, int limit) {
        return state.read(handle -> id(handle, repository)
                .map(id -> handle.createQuery(
                                "SELECT tag FROM repository_tags WHERE repository_id = :id AND tag > :after"
                                        + " ORDER BY tag LIMIT :limit")
                        .bind("id", id)
                        .bind("after", after)
                        .bind("limit", limit)
                        .mapTo(String.class)
                        .list()));
    }

    @Override
    public List<Manifest> referrers(String repository, OciDigest subject, int limit) {
        return state.read(handle -> handle.createQuery("SELECT m.digest, m.media_type, m.size_bytes FROM repositories r"
                        + " JOIN repository_manifests m ON m.repository_id = r.id"
                        + " WHERE r.id = ANY(:ids) AND m.subject = :subject AND m.deleted_at IS NULL"
                        + " ORDER BY m.digest LIMIT :limit")
                .bindArray("ids", String.class, visibleIds(handle, repository, false))
                .bind("subject", subject.toString())
                .bind("limit", limit)
                .map((row, context) -> manifest(row))
                .list());
    }

    @Override
    public long push(RegistryAccess.Author author, String repository, Push push) {
        PushedManifest manifest = new PushedManifest(
                push.manifest().digest(),
                push.manifest().mediaType(),
                push.manifest().size(),
                push.blobs(),
                push.subject().orElse(null));
        String tag = push.tag().orElse(null);
        return write(author, (draft, handle) -> {
            Optional<String> known = id(handle, repository);
            String orgId = org(handle, repository);
            String id = known.orElseGet(() -> draft.newId("repo"));
            Map<String, Long> parts = new HashMap<>();
            manifest.blobs().forEach(blob -> parts.put(blob.digest().toString(), blob.size()));
            parts.put(manifest.digest().toString(), manifest.sizeBytes());
            if (!orgId.isEmpty()) {
                long more = Quotas.uncounted(handle, orgId, Dimension.MAX_IMAGE_BYTES, parts);
                draft.require(Quotas.more(orgId, Map.of(Dimension.MAX_IMAGE_BYTES, more)));
            }
            if (known.isEmpty() && !orgId.isEmpty()) {
                draft.require(
                        new Precondition.Alive(new AggregateKey("org", orgId)),
                        ErrorCode.NOT_FOUND,
                        "the org is deleted");
            }
            if (known.isEmpty()) {
                claimPath(draft, handle, repository, id);
            }
            decide(
                    draft,
                    id,
                    orgId,
                    known.isEmpty()
                            ? new RepositoryState.Absent()
                            : present(handle, id, manifest.digest(), tag == null ? "" : tag),
                    new RepositoryCommand.Push(repository, manifest, tag));
        });
    }

    private void claimPath(Draft draft, Handle handle, String path, String id) {
        for (Repository former : orphans(handle, withPath(handle, path))) {
            if (featureLevel.getAsInt() < PATH_REUSE_LEVEL) {
                throw new RegistryException(
                        Code.DENIED, "the repository belonged to a deleted org; upgrade all servers to reuse its name");
            }
            draft.require(new Precondition.Release("repository_path", path, key(former.id())));
        }
        draft.race(new Precondition.Claim("repository_path", path, key(id)));
    }

    @Override
    public long deleteTag(RegistryAccess.Author author, String repository, String tag) {
        return change(author, repository, null, tag, new RepositoryCommand.DeleteTag(tag));
    }

    @Override
    public long deleteManifest(RegistryAccess.Author author, String repository, OciDigest digest) {
        return change(author, repository, digest, "", new RepositoryCommand.DeleteManifest(digest));
    }

    private long change(
            RegistryAccess.Author author,
            String repository,
            @Nullable OciDigest digest,
            String tag,
            RepositoryCommand command) {
        return write(author, (draft, handle) -> {
            Optional<String> id = id(handle, repository);
            decide(
                    draft,
                    id.orElse(""),
                    id.isEmpty() ? "" : org(handle, repository),
                    id.isEmpty() ? new RepositoryState.Absent() : present(handle, id.get(), digest, tag),
                    command);
        });
    }

    @Override
    public void await(long event, Duration limit) throws InterruptedException {
        state.await(event, limit);
    }

    private static void decide(Draft draft, String id, String orgId, RepositoryState state, RepositoryCommand command) {
        draft.decided(
                RepositoryDecider.decide(state, command),
                event -> RepositoryEvent.CODEC.encode(key(id), ownerOf(orgId), event));
    }

    /** @param orgId empty for a repository of the cluster */
    static Owner ownerOf(String orgId) {
        return orgId.isEmpty() ? Owner.NONE : Owner.org(orgId);
    }

    private long write(RegistryAccess.Author author, BiConsumer<Draft, Handle> attempt) {
        if (leadership.epoch().isEmpty()) {
            throw new RegistryException(Code.UNAVAILABLE, "this server is not the leader; try again");
        }
        SystemMutations.Outcome outcome = mutations.run(
                new Actor(author.type(), author.id()),
                draft -> state.read(handle -> {
                    attempt.accept(draft, handle);
                    return draft;
                }));
        return switch (outcome) {
            case SystemMutations.Outcome.Applied(long event) -> event;
            case SystemMutations.Outcome.Unchanged() -> state.head();
            case SystemMutations.Outcome.Refused(Problem problem) -> throw refused(problem);
        };
    }

    private static RegistryException refused(Problem problem) {
        Code code = problem.code() == ErrorCode.NOT_FOUND
                ? Code.MANIFEST_UNKNOWN
                : problem.code().retryable() ? Code.UNAVAILABLE : Code.DENIED;
        return new RegistryException(code, problem.detail());
    }

    /** Returns the repository's owner or, for a new repository, the org named by the first segment of the path; empty for the cluster. */
    private static String org(Handle handle, String path) {
        if (ClusterImages.owns(path)) {
            return "";
        }
        return owner(handle, path)
                .or(() -> Orgs.idByName(handle, path.substring(0, Math.max(0, path.indexOf('/')))))
                .orElseThrow(() -> new RegistryException(Code.DENIED, "access to the repository is denied"));
    }

    private static Optional<String> id(Handle handle, String path) {
        return current(handle, path).map(Repository::id);
    }

    /** @param deletedToo includes the repositories of deleted orgs, whose images standalone VMs may still use */
    private static List<String> visibleIds(Handle handle, String path, boolean deletedToo) {
        return deletedToo
                ? withPath(handle, path).stream().map(Repository::id).toList()
                : id(handle, path).stream().toList();
    }

    private static Optional<Repository> current(Handle handle, String path) {
        List<Repository> all = withPath(handle, path);
        List<Repository> orphans = orphans(handle, all);
        return all.stream().filter(found -> !orphans.contains(found)).findFirst();
    }

    private static List<Repository> orphans(Handle handle, List<Repository> all) {
        List<String> deleted =
                Orgs.deletedAmong(handle, all.stream().map(Repository::orgId).toList());
        return all.stream().filter(found -> deleted.contains(found.orgId())).toList();
    }

    private static List<Repository> withPath(Handle handle, String path) {
        return handle.createQuery("SELECT id, org_id FROM repositories WHERE path = :path ORDER BY id")
                .bind("path", path)
                .map((row, context) ->
                        new Repository(row.getString("id"), Objects.requireNonNullElse(row.getString("org_id"), "")))
                .list();
    }

    /** Loads only the part of the state that concerns this manifest and this tag. */
    private static RepositoryState present(Handle handle, String id, @Nullable OciDigest digest, String tag) {
        Optional<OciDigest> tagged = handle.createQuery(
                        "SELECT digest FROM repository_tags WHERE repository_id = :id AND tag = :tag")
                .bind("id", id)
                .bind("tag", tag)
                .mapTo(String.class)
                .findOne()
                .map(OciDigest::parse);
        Optional<PushedManifest> manifest = digest == null ? Optional.empty() : pushed(handle, id, digest, false);
        return new RepositoryState.Present(
                manifest.map(found -> Map.of(found.digest(), found)).orElse(Map.of()),
                tagged.map(found -> Map.of(tag, found)).orElse(Map.of()));
    }

    static Optional<PushedManifest> pushed(Handle handle, String id, OciDigest digest, boolean deletedToo) {
        List<BlobRef> blobs = handle.createQuery("SELECT digest, size_bytes FROM repository_blobs"
                        + " WHERE repository_id = :id AND manifest_digest = :digest ORDER BY position")
                .bind("id", id)
                .bind("digest", digest.toString())
                .map((row, context) -> blob(row))
                .list();
        return handle.createQuery("SELECT media_type, size_bytes, subject FROM repository_manifests"
                        + " WHERE repository_id = :id AND digest = :digest AND (:deleted OR deleted_at IS NULL)")
                .bind("deleted", deletedToo)
                .bind("id", id)
                .bind("digest", digest.toString())
                .map((row, context) -> new PushedManifest(
                        digest,
                        row.getString("media_type"),
                        row.getLong("size_bytes"),
                        blobs,
                        Optional.ofNullable(row.getString("subject"))
                                .map(OciDigest::parse)
                                .orElse(null)))
                .findOne();
    }

    private static Manifest manifest(ResultSet row) throws SQLException {
        return new Manifest(
                OciDigest.parse(row.getString("digest")), row.getString("media_type"), row.getLong("size_bytes"));
    }

    private static BlobRef blob(ResultSet row) throws SQLException {
        return new BlobRef(OciDigest.parse(row.getString("digest")), row.getLong("size_bytes"));
    }

    static AggregateKey key(String id) {
        return new AggregateKey("repository", id);
    }
}
