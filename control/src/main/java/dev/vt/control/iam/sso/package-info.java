/**
 * Single sign-on: identities, which link a user to a subject of a provider, their sign-in, and their periodic recheck.
 *
 * <pre>
 * console ─► POST /v1/auth/sso/start ─► provider ─► console at /sso/NAME ─► POST …/login, …/link or …/step-up
 *
 * active ── the provider refuses ───────► refused ────── a new sign-in ─────► active
 * active ── no confirmation for an hour ► unconfirmed ── the next success ──► active
 * </pre>
 *
 * <p>The tokens of a user work only while the identity is active. An email address never links an identity to an
 * existing user; only a session or an invitation does. See ADR 213.
 */
@NullMarked
package dev.vt.control.iam.sso;

import org.jspecify.annotations.NullMarked;
