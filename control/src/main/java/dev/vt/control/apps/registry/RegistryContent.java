package dev.vt.control.apps.registry;

import dev.vt.control.apps.registry.StoredRepository.Manifest;
import dev.vt.control.apps.registry.StoredRepository.State;
import dev.vt.control.apps.release.PinnedImage;
import dev.vt.control.apps.release.Release;
import dev.vt.control.cluster.blob.StoredImages;
import dev.vt.control.framework.resource.AggregateRow;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.images.ImageReference;
import dev.vt.images.MediaTypes;
import dev.vt.images.OciDigest;
import dev.vt.images.registry.BlobRef;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists and frees the images of the built-in registry, for retention. Thread-safe. */
public final class RegistryContent {
    private static final Logger log = LoggerFactory.getLogger(RegistryContent.class);

    private static final String MANIFESTS = """
            SELECT m.*, ARRAY(SELECT tag FROM repository_tags t
                              WHERE t.repository_id = m.repository_id AND t.digest = m.digest ORDER BY tag) AS tags
            FROM repository_manifests m WHERE repository_id = :id AND (freed_at IS NULL OR freed_at > :since)
            ORDER BY last_event_id""";

    private record Row(
            BlobRef content,
            boolean index,
            State state,
            List<String> tags,
            @Nullable String subject,
            Instant changedAt) {}

    private final StateReader state;
    private final StoredImages images;

    public RegistryContent(StateReader state, StoredImages images) {
        this.state = state;
        this.images = images;
    }

    public List<String> repositoryIds() {
        return state.read(handle -> handle.createQuery("SELECT id FROM repositories ORDER BY id")
                .mapTo(String.class)
                .list());
    }

    /**
     * Returns a repository with its manifests, the most recently changed last. Empty if a stored index cannot be read, because
     * only its content tells which manifests belong to it.
     *
     * @param freedSince omits the manifests that were freed earlier
     */
    public Optional<StoredRepository> read(String id, Instant freedSince) {
        // The version is read first, so that it is never newer than the manifests.
        StoredRepository head = state.read(handle -> handle.createQuery("SELECT * FROM repositories WHERE id = :id")
                .bind("id", id)
                .map((row, context) -> new StoredRepository(
                        id,
                        row.getInt("resource_version"),
                        Objects.requireNonNullElse(row.getString("org_id"), ""),
                        row.getString("path"),
                        List.of()))
                .one());
        List<Row> rows = state.read(handle -> handle.createQuery(MANIFESTS)
                .bind("id", id)
                .bind("since", freedSince.atOffset(ZoneOffset.UTC))
                .map((row, context) -> row(row))
                .list());
        List<Manifest> manifests = new ArrayList<>();
        for (Row row : rows) {
            Optional<List<String>> children =
                    row.index() && row.state() == State.STORED ? children(row.content()) : Optional.of(List.of());
            if (children.isEmpty()) {
                return Optional.empty();
            }
            manifests.add(new Manifest(
                    row.content().digest().toString(),
                    row.state(),
                    row.tags(),
                    children.get(),
                    row.subject(),
                    row.changedAt()));
        }
        return Optional.of(new StoredRepository(id, head.version(), head.orgId(), head.path(), manifests));
    }

    private static Row row(ResultSet row) throws SQLException {
        State state = row.getObject("freed_at") != null
                ? State.FREED
                : row.getObject("deleted_at") != null ? State.DELETED : State.STORED;
        return new Row(
                new BlobRef(OciDigest.parse(row.getString("digest")), row.getLong("size_bytes")),
                MediaTypes.INDEXES.contains(row.getString("media_type")),
                state,
                List.of((String[]) row.getArray("tags").getArray()),
                row.getString("subject"),
                AggregateRow.instant(row, "updated_at"));
    }

    private Optional<List<String>> children(BlobRef index) {
        Optional<Path> file = images.file(index);
        try {
            return file.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Json.parse(Files.readAllBytes(file.get()))
                            .path("manifests")
                            .valueStream()
                            .map(child -> child.path("digest").asText())
                            .toList());
        } catch (IOException | IllegalArgumentException e) {
            log.warn("cannot read an image index digest={}", index.digest(), e);
            return Optional.empty();
        }
    }

    /**
     * Adds the changes to the draft, which is refused if the repository has changed since it was read.
     *
     * @param restore freed manifests whose content is still on the disks; they return without their tags
     */
    public void change(Draft draft, StoredRepository repository, List<Manifest> free, List<Manifest> restore) {
        List<RepositoryEvent> events = new ArrayList<>();
        for (Manifest manifest : restore) {
            state.read(handle -> Repositories.pushed(handle, repository.id(), OciDigest.parse(manifest.digest()), true))
                    .ifPresent(pushed -> events.add(RepositoryEvent.ManifestPushed.of(pushed, null)));
        }
        for (Manifest manifest : free) {
            if (manifest.state() == State.STORED) {
                events.add(new RepositoryEvent.ManifestDeleted(manifest.digest()));
            }
            events.add(new RepositoryEvent.ManifestFreed(manifest.digest()));
        }
        draft.expect(Repositories.key(repository.id()), repository.version());
        events.forEach(event -> draft.append(RepositoryEvent.CODEC.encode(
                Repositories.key(repository.id()), Repositories.ownerOf(repository.orgId()), event)));
    }

    /** @throws ProblemException {@code image_not_found} if retention has freed an image of the release */
    public void requireImages(Release release) {
        release.images().all().forEach(image -> requireImage(release, image));
    }

    private void requireImage(Release release, PinnedImage image) {
        boolean freed = state.read(handle -> handle.createQuery("""
                        SELECT EXISTS (SELECT 1 FROM repositories r JOIN repository_manifests m ON m.repository_id = r.id
                          WHERE r.path = :path AND r.org_id = :org AND m.digest = :digest AND m.freed_at IS NOT NULL)""")
                .bind("path", ImageReference.parse(image.imageRef()).path())
                .bind("org", release.row().orgId())
                .bind("digest", image.imageDigest())
                .mapTo(Boolean.class)
                .one());
        if (freed) {
            throw new ProblemException(Problem.of(
                            ErrorCode.IMAGE_NOT_FOUND,
                            "the image of release v" + release.number()
                                    + " was freed from the built-in registry, which retains"
                                    + " only those of recent releases (registry.keep_releases)")
                    .withHint("deploy a newer release, or push the same image ("
                            + image.imageDigest() + ") again: vt image push ARCHIVE '" + image.imageRef()
                            + "'"));
        }
    }
}
