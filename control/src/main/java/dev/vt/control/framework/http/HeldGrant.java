package dev.vt.control.framework.http;

import static java.util.Objects.requireNonNull;

import java.util.Set;

/**
 * One grant of a caller.
 *
 * @param resource the id of an org, project, app, environment or site
 * @param scopes the current scopes of the role
 */
public record HeldGrant(String id, String role, String resource, Location location, Set<String> scopes) {
    public HeldGrant {
        scopes = Set.copyOf(scopes);
    }

    public String orgId() {
        return requireNonNull(location.owner().orgId());
    }
}
