/**
 * Orgs. An org is a tenant: it contains everything that a customer owns, and users get their permissions by being its
 * members ({@code iam.member}).
 *
 * <pre>
 * Absent ──Create──► Live ──Update──► Live ──Delete──► Gone
 * </pre>
 *
 * <p>Invariants: the name is unique in the cluster; the creator becomes the first owner in the same batch; an org can
 * be deleted only when it has no projects.
 */
@NullMarked
package dev.vt.control.iam.org;

import org.jspecify.annotations.NullMarked;
