package dev.vt.control.apps.registry;

import dev.vt.images.OciDigest;
import org.jspecify.annotations.Nullable;

/** The commands that a repository accepts. The caller has validated names and blobs. */
sealed interface RepositoryCommand {
    /** @param tag null if the manifest was pushed by its digest */
    record Push(
            String path, PushedManifest manifest, @Nullable String tag) implements RepositoryCommand {}

    record DeleteTag(String tag) implements RepositoryCommand {}

    record DeleteManifest(OciDigest digest) implements RepositoryCommand {}
}
