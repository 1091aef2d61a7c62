/**
 * One-time sign-in links, which turn a command-line sign-in into a console session.
 *
 * <pre>
 * bearer token ─► POST /v1/auth/links ─► vt_link_… ─► browser opens /signin#vt_link_…
 *                                                      └─► POST /v1/auth/links/redeem ─► session cookie
 * </pre>
 *
 * <p>A code is valid once, for ten minutes, and only while the token that created it is valid. Only its hash is stored.
 * It travels in the URL fragment, which browsers do not send to servers or proxies.
 *
 * <h2>A link grants nothing that its token lacks</h2>
 *
 * <ul>
 *   <li><b>Scopes.</b> A session has all scopes, so only a user's token with all scopes and no resource binding can
 *       create a link. Service principals cannot. Sessions cannot either, because a new session would escape the old
 *       one's expiry and sign-out.
 *   <li><b>Lifetime.</b> The session expires no later than the token. Like a token that was created with it, the session
 *       is listed and revoked separately.
 *   <li><b>Authenticator.</b> A user who has one must enter a code to redeem the link, with the same throttling as a
 *       password sign-in.
 *   <li><b>Step-up.</b> Tokens are exempt from step-up authentication, but they cannot manage authenticators, which
 *       sessions can. Redeeming a link therefore does not count as entering the password: otherwise a stolen token could
 *       add an authenticator and lock the user out. An authenticator code does count, as in any step-up.
 *   <li><b>Users without a password</b>, such as the operator that {@code ./dev up} creates, step up at their identity
 *       provider, or first set a password through an invitation.
 * </ul>
 */
@NullMarked
package dev.vt.control.iam.signinlink;

import org.jspecify.annotations.NullMarked;
