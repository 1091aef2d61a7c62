/**
 * Service principals. A service principal is the identity of a program in an org. It has its own scopes and is not tied
 * to a user.
 *
 * <pre>
 * Absent ──Create──► Live ──SetScopes, Rotate──► Live ──Delete──► Gone
 *
 * POST /v1/auth/token {client_id, client_secret} ── Argon2id ─► access token, 15 min, no refresh
 *                     {client_id, subject_token} ── issuer's keys, trust rules ─► the same (ADR 212)
 * </pre>
 *
 * <p>Invariants: its scopes are a subset of its creator's, and only an operator can grant cluster scopes. Its
 * {@code resource} binds it to part of the org. After a rotation, the old secret remains valid for at most a day. Its
 * tokens are always limited to its current scopes, so a change takes effect immediately. The hashes of its secrets are
 * in the {@code credential} side record {@code client:<client id>}.
 */
@NullMarked
package dev.vt.control.iam.principal;

import org.jspecify.annotations.NullMarked;
