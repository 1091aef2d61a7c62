package dev.vt.control.framework.http;

import dev.vt.eventlog.Owner;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parts of one org in which a caller has a scope. It does not reflect the {@link TokenBinding}. */
public record Reach(List<Location> parts) {
    public Reach {
        parts = List.copyOf(parts);
    }

    public static Reach wholeOrg(String orgId) {
        return new Reach(List.of(Location.of(Owner.org(orgId))));
    }

    public boolean isWholeOrg() {
        return parts.stream().anyMatch(Location::isWholeOrg);
    }

    public boolean isEmpty() {
        return parts.isEmpty();
    }

    public boolean contains(Location location) {
        return parts.stream().anyMatch(part -> part.contains(location));
    }

    public boolean containsOrHasParent(String id, Location location) {
        return parts.stream().anyMatch(part -> part.contains(location) || part.hasParent(id, location));
    }

    /** @param siteId a site of this org, or null for a resource that belongs to no site */
    public boolean containsSite(@Nullable String siteId) {
        return isWholeOrg() || (siteId != null && parts.stream().anyMatch(part -> siteId.equals(part.siteId())));
    }
}
