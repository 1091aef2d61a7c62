/**
 * Personal tokens, which users give to the CLI or a script. A token is shown once, stored as a hash, and valid for at
 * most 90 days.
 *
 * <pre>
 * Absent ──Create──► Live ──Revoke──► Revoked        (an expired token stays Live in the log, but is refused)
 * </pre>
 *
 * <p>{@code token.created} never contains the token or its hash. The hash is the key of a {@code credential} side
 * record written in the same batch. A token has no more access than the token that created it. An operator's token may
 * have cluster scopes.
 */
@NullMarked
package dev.vt.control.iam.token;

import org.jspecify.annotations.NullMarked;
