/**
 * Org members. A member is a user with a role ({@link dev.vt.control.iam.auth.Role}) in an org.
 *
 * <pre>
 * Absent ──Add──► Member(role) ──ChangeRole──► Member(role) ──Remove──► Gone
 * </pre>
 *
 * <p>Invariants: an email address appears once per org. Only owners add, change or remove owners. An org always has an
 * owner, even if two owners remove each other concurrently, because each batch requires another owner to be unchanged.
 * A member can be added before having an account; the membership takes effect once a user has that email address.
 */
@NullMarked
package dev.vt.control.iam.member;

import org.jspecify.annotations.NullMarked;
