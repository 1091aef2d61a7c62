package dev.vt.control.deploy.imageretention;

import dev.vt.control.apps.registry.RegistryContent;
import dev.vt.control.apps.registry.StoredRepository;
import dev.vt.control.apps.registry.StoredRepository.Manifest;
import dev.vt.control.cluster.ClusterDomain;
import dev.vt.control.cluster.blob.BlobUpkeep;
import dev.vt.control.cluster.config.section.RegistrySection;
import dev.vt.control.cluster.membership.ClusterCondition;
import dev.vt.control.cluster.time.RetentionTime;
import dev.vt.control.framework.resource.Feature;
import dev.vt.control.framework.resource.ReconcileReport;
import dev.vt.control.framework.resource.Reconciler;
import dev.vt.control.framework.resource.SystemMutations.Outcome;
import dev.vt.control.iam.org.Orgs;
import dev.vt.eventlog.SideOperation;
import dev.vt.kernel.PreviewRepository;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Frees images on its reconciler thread. The first time that a cluster has any to free, it only announces that, and waits
 * as long as a pushed image is retained, so that an upgrade deletes nothing unnoticed.
 */
public final class ImageRetention implements Feature, Reconciler {
    private static final Logger log = LoggerFactory.getLogger(ImageRetention.class);
    private static final Duration PERIOD = Duration.ofHours(1);
    /** Per repository and run, for freeing and for restoring. Both fit into one batch. */
    private static final int MAX_MANIFESTS = 80;

    /** The feature level that introduced image retention. */
    private static final int FEATURE_LEVEL = 5;

    private static final String RECORD_KIND = "image_retention";
    private static final String ANNOUNCED_AT = "announced_at";

    private final ClusterDomain cluster;
    private final RegistryContent registry;
    private final Function<Handle, Set<String>> databaseReleases;

    /** Whether the last run saw images of previews, which are freed soon after their instances have stopped. */
    private boolean previewImages;

    public ImageRetention(
            ClusterDomain cluster, RegistryContent registry, Function<Handle, Set<String>> databaseReleases) {
        this.cluster = cluster;
        this.registry = registry;
        this.databaseReleases = databaseReleases;
    }

    @Override
    public String name() {
        return "image-retention";
    }

    @Override
    public List<Reconciler> reconcilers() {
        return List.of(this);
    }

    @Override
    public Duration period() {
        return previewImages ? RetentionPlanner.PREVIEW_GRACE : PERIOD;
    }

    @Override
    public boolean wakesOn(String eventType) {
        return eventType.startsWith("config.") || eventType.equals("preview.deleted");
    }

    @Override
    public ReconcileReport reconcile() {
        RegistrySection config = cluster.committedConfig().registry();
        List<String> ids = registry.repositoryIds();
        if (ids.isEmpty() || cluster.store.featureLevel() < FEATURE_LEVEL) {
            return ReconcileReport.NOTHING;
        }
        Instant now = RetentionTime.now(cluster.context);
        boolean enabled = config.keepReleases() > 0;
        Optional<Instant> start = start(cluster, config);
        boolean started = enabled && start.filter(now::isAfter).isPresent();
        ImageUses uses = cluster.store.read(handle -> ImageUses.read(
                handle, enabled ? config.keepReleases() : Integer.MAX_VALUE, databaseReleases.apply(handle)));
        // The margin allows for the clocks of the other servers, which remove the content independently.
        Instant restorableSince = now.minus(BlobUpkeep.GRACE_PERIOD).plus(PERIOD);
        List<Outcome> outcomes = new ArrayList<>();
        int expired = 0;
        previewImages = false;
        for (String id : ids) {
            Optional<StoredRepository> repository = registry.read(id, restorableSince);
            if (repository.isEmpty()) {
                log.warn("no image of a repository is freed while one of its indexes is missing repository={}", id);
                continue;
            }
            if (PreviewRepository.matches(repository.get().path())) {
                RetentionPlanner.Plan plan = RetentionPlanner.planPreviews(repository.get(), uses, now);
                apply(repository.get(), first(plan.free()), first(plan.restore()))
                        .ifPresent(outcomes::add);
                previewImages |= repository.get().manifests().stream()
                        .anyMatch(manifest -> manifest.state() == StoredRepository.State.STORED);
                continue;
            }
            Instant pushedSince = now.minus(config.keepPushed());
            RetentionPlanner.Plan plan = isOrphan(repository.get())
                    ? RetentionPlanner.planOrphan(repository.get(), uses, pushedSince)
                    : RetentionPlanner.plan(repository.get(), uses, pushedSince);
            expired += plan.free().size();
            apply(repository.get(), started ? first(plan.free()) : List.of(), first(plan.restore()))
                    .ifPresent(outcomes::add);
        }
        if (enabled && start.isEmpty() && expired > 0) {
            Instant announced = cluster.context.clock().instant();
            log.warn("unused images will be freed manifests={} from={}", expired, announced.plus(config.keepPushed()));
            byte[] content = announced.toString().getBytes(StandardCharsets.US_ASCII);
            outcomes.add(cluster.context
                    .system()
                    .asSystem(
                            name(),
                            draft -> draft.side(new SideOperation.Put(RECORD_KIND, ANNOUNCED_AT, content, null))));
        }
        return ReconcileReport.of(ids.size(), outcomes);
    }

    private boolean isOrphan(StoredRepository repository) {
        return !cluster.store
                .read(handle -> Orgs.deletedAmong(handle, List.of(repository.orgId())))
                .isEmpty();
    }

    private static List<Manifest> first(List<Manifest> manifests) {
        return manifests.stream().limit(MAX_MANIFESTS).toList();
    }

    private Optional<Outcome> apply(StoredRepository repository, List<Manifest> free, List<Manifest> restore) {
        if (free.isEmpty() && restore.isEmpty()) {
            return Optional.empty();
        }
        Outcome outcome =
                cluster.context.system().asSystem(name(), draft -> registry.change(draft, repository, free, restore));
        if (outcome instanceof Outcome.Applied) {
            free.forEach(manifest -> log.info(
                    "image freed repository={} digest={} tags={}",
                    repository.path(),
                    manifest.digest(),
                    manifest.tags()));
            restore.forEach(manifest -> log.info(
                    "freed image is needed again repository={} digest={}", repository.path(), manifest.digest()));
        }
        return Optional.of(outcome);
    }

    /** Returns when freeing starts or started; empty if it has not been announced. */
    private static Optional<Instant> start(ClusterDomain cluster, RegistrySection config) {
        return cluster.store
                .side(RECORD_KIND, ANNOUNCED_AT)
                .map(record -> Instant.parse(new String(record.content(), StandardCharsets.US_ASCII))
                        .plus(config.keepPushed()));
    }

    /** Returns the announcement until freeing starts. */
    public static List<ClusterCondition> conditions(ClusterDomain cluster) {
        RegistrySection config = cluster.committedConfig().registry();
        return start(cluster, config)
                .filter(start -> config.keepReleases() > 0
                        && start.isAfter(cluster.context.clock().instant()))
                .map(start -> new ClusterCondition(
                        "images_expiring",
                        "from " + start.truncatedTo(ChronoUnit.SECONDS)
                                + ", the built-in registry frees unused images, including those"
                                + " of releases before the last " + config.keepReleases()
                                + " of each environment; to retain all images: vt config set registry.keep_releases=0",
                        null))
                .stream()
                .toList();
    }
}
