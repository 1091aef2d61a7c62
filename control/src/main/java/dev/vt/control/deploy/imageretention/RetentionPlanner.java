package dev.vt.control.deploy.imageretention;

import dev.vt.control.apps.registry.StoredRepository;
import dev.vt.control.apps.registry.StoredRepository.Manifest;
import dev.vt.control.apps.registry.StoredRepository.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides which manifests of a repository to free. Pure. */
final class RetentionPlanner {
    /** The time for a job to deploy an image that it has pushed again. */
    static final Duration PREVIEW_GRACE = Duration.ofMinutes(1);

    private static final Duration UNUSED_PREVIEW_GRACE = Duration.ofHours(1);

    /** The tag under which cosign, and clients without the referrers API, store what they attach to an image. */
    private static final Pattern ATTACHMENT_TAG = Pattern.compile("sha256-([0-9a-f]{64})(\\.[a-z]+)?");

    /**
     * @param free indexes first, so that an index never outlives its manifests if only a part is applied
     * @param restore freed manifests that a concurrent deploy or a changed setting needs again
     */
    record Plan(List<Manifest> free, List<Manifest> restore) {}

    private RetentionPlanner() {}

    /** @param pushedSince retains the manifests that were pushed later */
    static Plan plan(StoredRepository repository, ImageUses uses, Instant pushedSince) {
        Set<String> roots = new HashSet<>();
        Optional<Manifest> newest = Optional.empty();
        for (Manifest manifest : repository.manifests()) {
            boolean named = !manifest.tags().isEmpty() && subject(manifest).isEmpty();
            if (named) {
                newest = Optional.of(manifest);
            }
            if (uses.needed().contains(manifest.digest())
                    || (manifest.state() == State.STORED && manifest.changedAt().isAfter(pushedSince))
                    || (named && !isReleased(repository, manifest, uses))
                    || manifest.tags().contains("latest")) {
                roots.add(manifest.digest());
            }
        }
        newest.ifPresent(manifest -> roots.add(manifest.digest()));
        return keeping(roots, repository, uses);
    }

    /** In a repository of a deleted org, a tag retains nothing. */
    static Plan planOrphan(StoredRepository repository, ImageUses uses, Instant pushedSince) {
        Set<String> roots = new HashSet<>();
        for (Manifest manifest : repository.manifests()) {
            if (uses.needed().contains(manifest.digest())
                    || (manifest.state() == State.STORED && manifest.changedAt().isAfter(pushedSince))) {
                roots.add(manifest.digest());
            }
        }
        return keeping(roots, repository, uses);
    }

    /** In the repository of an app's previews, a tag retains nothing. */
    static Plan planPreviews(StoredRepository repository, ImageUses uses, Instant now) {
        Set<String> roots = new HashSet<>();
        for (Manifest manifest : repository.manifests()) {
            Duration grace = isReleased(repository, manifest, uses) ? PREVIEW_GRACE : UNUSED_PREVIEW_GRACE;
            if (uses.needed().contains(manifest.digest())
                    || (manifest.state() == State.STORED
                            && manifest.changedAt().plus(grace).isAfter(now))) {
                roots.add(manifest.digest());
            }
        }
        return keeping(roots, repository, uses);
    }

    private static Plan keeping(Set<String> roots, StoredRepository repository, ImageUses uses) {
        Set<String> kept = withParts(repository, roots);
        return new Plan(
                repository.manifests().stream()
                        .filter(manifest -> !kept.contains(manifest.digest()))
                        .filter(manifest -> switch (manifest.state()) {
                            case STORED -> true;
                            case DELETED -> isReleased(repository, manifest, uses);
                            case FREED -> false;
                        })
                        .sorted(Comparator.comparing(
                                manifest -> manifest.children().isEmpty()))
                        .toList(),
                repository.manifests().stream()
                        .filter(manifest ->
                                manifest.state() == State.FREED && uses.needed().contains(manifest.digest()))
                        .toList());
    }

    private static boolean isReleased(StoredRepository repository, Manifest manifest, ImageUses uses) {
        return uses.released().contains(new ImageUses.Image(repository.orgId(), repository.path(), manifest.digest()));
    }

    /** Adds the manifests of indexes, and the signatures and SBOMs of everything that is kept. */
    private static Set<String> withParts(StoredRepository repository, Set<String> roots) {
        Map<String, List<String>> parts = new HashMap<>();
        for (Manifest manifest : repository.manifests()) {
            parts.computeIfAbsent(manifest.digest(), _ -> new ArrayList<>()).addAll(manifest.children());
            subject(manifest)
                    .ifPresent(subject -> parts.computeIfAbsent(subject, _ -> new ArrayList<>())
                            .add(manifest.digest()));
        }
        Set<String> kept = new HashSet<>(roots);
        Deque<String> open = new ArrayDeque<>(roots);
        while (!open.isEmpty()) {
            for (String part : parts.getOrDefault(open.remove(), List.of())) {
                if (kept.add(part)) {
                    open.add(part);
                }
            }
        }
        return kept;
    }

    /** Returns the image that a manifest is attached to, unless a user has given it a tag of their own. */
    private static Optional<String> subject(Manifest manifest) {
        String subject = manifest.subject();
        for (String tag : manifest.tags()) {
            Matcher attachment = ATTACHMENT_TAG.matcher(tag);
            if (!attachment.matches()) {
                return Optional.empty();
            }
            subject = "sha256:" + attachment.group(1);
        }
        return Optional.ofNullable(subject);
    }
}
