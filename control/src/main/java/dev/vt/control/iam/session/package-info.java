/**
 * Console sign-in: passwords, TOTP authenticators, session cookies, and the acceptance of invitations.
 *
 * <pre>
 * email, password ── throttle (5 failures per 15 min and IP) ─► Argon2id ─► token of kind console + credential "session"
 *                                                                             └─► cookie __Host-vt_session, X-CSRF-Token
 * with an authenticator: also a code, valid once ({@link dev.vt.control.iam.session.Authenticators})
 * step-up: the password or a code again ─► a new cookie with a new authenticated_at
 * role change: the same batch ends all of the user's sessions ({@link dev.vt.control.iam.auth.RoleChanges})
 * </pre>
 *
 * <p>A session is a token: it is listed with the user's tokens and revoked like one. It expires after twelve idle
 * hours, or seven days in total. Failed attempts are counted in the leader's memory. An unknown email address takes the
 * same time and gets the same response as a wrong password.
 */
@NullMarked
package dev.vt.control.iam.session;

import org.jspecify.annotations.NullMarked;
