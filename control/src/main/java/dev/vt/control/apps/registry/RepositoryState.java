package dev.vt.control.apps.registry;

import dev.vt.images.OciDigest;
import java.util.Map;

/** The state of a repository. A decision needs only the manifest and the tag that it concerns. */
sealed interface RepositoryState {
    record Absent() implements RepositoryState {}

    /**
     * @param manifests the undeleted manifests
     * @param tags each points to one of the manifests
     */
    record Present(Map<OciDigest, PushedManifest> manifests, Map<String, OciDigest> tags) implements RepositoryState {
        public Present {
            manifests = Map.copyOf(manifests);
            tags = Map.copyOf(tags);
        }
    }
}
