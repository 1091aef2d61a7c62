package dev.vt.control.apps.registry;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The manifests of one repository, as retention needs them. */
public record StoredRepository(String id, int version, String orgId, String path, List<Manifest> manifests) {
    public StoredRepository {
        manifests = List.copyOf(manifests);
    }

    /** The lifecycle of a manifest. */
    public enum State {
        STORED,
        /** Clients no longer see it, but its content is retained for releases. */
        DELETED,
        /** Its content is removed from the disks after a grace period. */
        FREED
    }

    /**
     * @param children the manifests that an index lists
     * @param subject the manifest that a signature or an SBOM describes
     * @param changedAt when it was last pushed or deleted
     */
    public record Manifest(
            String digest,
            State state,
            List<String> tags,
            List<String> children,
            @Nullable String subject,
            Instant changedAt) {
        public Manifest {
            tags = List.copyOf(tags);
            children = List.copyOf(children);
        }
    }
}
