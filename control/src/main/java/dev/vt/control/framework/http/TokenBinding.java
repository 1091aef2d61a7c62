package dev.vt.control.framework.http;

import dev.vt.eventlog.Owner;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The resource that a token is restricted to: an org, or one project, app or environment in it.
 *
 * @param resource the id in the token's {@code resource} field
 * @param within the ids from the org down to that resource
 */
public record TokenBinding(String resource, Owner within) {
    /** The position of a resource relative to the bound resource. */
    public enum Place {
        /** The bound resource or one of its descendants. */
        INSIDE,
        /** An ancestor of the bound resource. */
        ABOVE,
        OUTSIDE
    }

    public String orgId() {
        return Objects.requireNonNull(within.orgId());
    }

    /** Whether the token is bound to less than a whole org. */
    public boolean narrow() {
        return within.projectId() != null;
    }

    public Place place(Owner of) {
        boolean inside = true;
        for (String[] pair : new String[][] {
            {within.orgId(), of.orgId()},
            {within.projectId(), of.projectId()},
            {within.appId(), of.appId()},
            {within.envId(), of.envId()}
        }) {
            String mine = pair[0];
            String theirs = pair[1];
            if (mine == null) {
                break;
            }
            if (theirs == null) {
                inside = false;
            } else if (!inside || !theirs.equals(mine)) {
                return Place.OUTSIDE;
            }
        }
        return inside ? Place.INSIDE : Place.ABOVE;
    }

    /** Returns the project id, or null if the token is bound to the whole org. */
    public @Nullable String project() {
        return within.projectId();
    }

    public @Nullable String app() {
        return within.appId();
    }

    public @Nullable String env() {
        return within.envId();
    }
}
