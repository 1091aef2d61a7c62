package dev.vt.control.apps.registry;

import dev.vt.images.OciDigest;
import org.jspecify.annotations.Nullable;

/** The events of a repository. */
sealed interface RepositoryEvent {
    record Created(String path) implements RepositoryEvent {}

    /**
     * The manifest exists, regardless of the previous state, so concurrent pushes need no ordering.
     *
     * @param tag the tag that now points to it; null if none was given
     */
    record ManifestPushed(PushedManifest manifest, @Nullable String tag) implements RepositoryEvent {}

    record TagDeleted(String tag) implements RepositoryEvent {}

    /** The manifest and all tags that point to it are deleted. */
    record ManifestDeleted(OciDigest digest) implements RepositoryEvent {}
}
