package dev.vt.control.iam.member;

import dev.vt.control.framework.resource.Draft;

/** A listener that is called within the batch that removes a user from an org. It deletes the user's grants there. */
@FunctionalInterface
public interface MemberRemovals {
    void removed(Draft draft, String orgId, String userId);
}
