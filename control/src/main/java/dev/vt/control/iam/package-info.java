/**
 * Identity and access: users, orgs, members, tokens, sessions, the audit log and quotas. {@link
 * dev.vt.control.iam.IamDomain} wires the domain.
 */
@NullMarked
package dev.vt.control.iam;

import org.jspecify.annotations.NullMarked;
