package dev.vt.control.framework.http;

import dev.vt.eventlog.Owner;
import dev.vt.kernel.Ids;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The position of a resource in its org: below a project, app or environment, in a site, or directly in the org.
 *
 * @param siteId null unless the resource is a site or belongs to one
 */
public record Location(Owner owner, @Nullable String siteId) {
    public static Location of(Owner owner) {
        return new Location(owner, null);
    }

    public boolean isWholeOrg() {
        return owner.projectId() == null && siteId == null;
    }

    /** Whether the other location is this one or lies below it. */
    public boolean contains(Location other) {
        return Objects.equals(owner.orgId(), other.owner.orgId())
                && matches(owner.projectId(), other.owner.projectId())
                && matches(owner.appId(), other.owner.appId())
                && matches(owner.envId(), other.owner.envId())
                && matches(siteId, other.siteId);
    }

    /** Whether a resource is the project or app of this location, or a release of that app. */
    public boolean hasParent(String id, Location location) {
        String appId = owner.appId();
        return id.equals(owner.projectId())
                || id.equals(appId)
                || (appId != null && appId.equals(location.owner.appId()) && Ids.isValid("rel", id));
    }

    private static boolean matches(@Nullable String own, @Nullable String other) {
        return own == null || own.equals(other);
    }
}
