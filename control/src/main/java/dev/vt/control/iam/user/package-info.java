/**
 * User accounts. Users belong to the cluster, not to a tenant, and join orgs as members ({@code iam.member}). An
 * operator is a user who administers the cluster.
 *
 * <pre>
 * Absent ──Create──► Active ──Disable──► Disabled
 *                      ▲ ──Invite, Update, SetOperator──┐ │
 *                      └────────────────────────────────┘ │
 *                      ◄────────────Enable────────────────┘
 * </pre>
 *
 * <p>Invariants: an email address belongs to one user, and at least one enabled operator remains, even if two operators
 * disable each other concurrently. A new user gets an invitation to set the first password ({@code iam.session}).
 * Disabling a user immediately suspends their tokens and sessions; enabling the user restores them.
 */
@NullMarked
package dev.vt.control.iam.user;

import org.jspecify.annotations.NullMarked;
