/**
 * Device login, with which a client such as the CLI signs in for a user. The client displays a code, the user approves
 * it in a browser, and the client receives a pair of tokens that it can refresh.
 *
 * <pre>
 * start ─► vt_dc_… and XXXX-XXXX ─► /device (sign in, review client, address, scopes) ─► approve or deny
 *   └─ poll every 5 s: authorization_pending, slow_down ─► access token (15 min) + refresh token (30 days)
 *
 * refresh(token, nonce) ─► the next pair = HMAC(family, generation, nonce); the old token is spent
 *     same nonce within 60 s ─► the same pair       another nonce within 10 s ─► refresh_race
 *     any later use          ─► treated as theft: the family is revoked, and this is audited
 * </pre>
 *
 * <p>A sign-in is one {@code token} of kind {@code cli}, called the family, which expires after at most 90 days. Events
 * record only its creation and revocation; the pairs are side records. Polling times are in the leader's memory.
 */
@NullMarked
package dev.vt.control.iam.devicelogin;

import org.jspecify.annotations.NullMarked;
