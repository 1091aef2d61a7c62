/**
 * Grants. A grant gives a user a role on an org, project, app, environment or site. Grants only add permissions, and need no membership: a user who
 * has only grants is a guest of the org. {@code iam.auth} enforces them (ADR 214).
 *
 * <p>A grant is never changed, only created and deleted. It belongs to the org and not to its resource, so guests do not see each other's grants in
 * the events. Its source is {@code manual}, or the identity provider that maintains it.
 */
@NullMarked
package dev.vt.control.iam.grant;

import org.jspecify.annotations.NullMarked;
