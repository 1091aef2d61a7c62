/**
 * Custom roles. A custom role is a named set of scopes in one org, and takes effect through grants ({@code iam.grant}).
 *
 * <p>Its name never changes. It cannot have {@code orgs:admin}, whose holders could make themselves admins. A user can add only the scopes that they
 * have, and cannot delete a role while it is granted.
 */
@NullMarked
package dev.vt.control.iam.role;

import org.jspecify.annotations.NullMarked;
