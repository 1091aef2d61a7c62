package dev.vt.control.framework.http;

import org.jspecify.annotations.Nullable;

/**
 * An org whose membership check the caller has passed. Every tenant query takes one, so that the check cannot be
 * forgotten. Only {@link Call#org} and the control plane's reconcilers create instances.
 *
 * @param binding the resource that the caller's token is bound to, or null for the whole org
 * @param reach where the caller has the endpoint's scope
 */
public record OrgScope(String orgId, @Nullable TokenBinding binding, Reach reach) {
    public OrgScope(String orgId) {
        this(orgId, null, Reach.wholeOrg(orgId));
    }
}
