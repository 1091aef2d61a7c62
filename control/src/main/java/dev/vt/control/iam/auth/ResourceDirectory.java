package dev.vt.control.iam.auth;

import dev.vt.control.framework.http.Location;
import dev.vt.eventlog.Owner;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What authorization needs to know about the resources of higher domains. Thread-safe. */
public interface ResourceDirectory {
    /** Returns the id of the site that a resource is or belongs to, even if it was deleted. */
    Optional<String> siteOf(String orgId, String id);

    /**
     * Returns the path of a resource that a role can be granted on: {@code org}, {@code project/P}, {@code app/P/A},
     * {@code env/P/A/E} or {@code site/S}. Empty for any other id, and for a deleted resource.
     */
    Optional<String> path(String orgId, String id);

    default Location locate(Owner owner, @Nullable String id) {
        String orgId = owner.orgId();
        return orgId == null || id == null || owner.projectId() != null
                ? Location.of(owner)
                : new Location(owner, siteOf(orgId, id).orElse(null));
    }
}
