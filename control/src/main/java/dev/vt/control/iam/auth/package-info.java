/**
 * Who may do what: credentials to callers, roles to scopes, and the one gate of the HTTP API.
 *
 * <pre>
 * Authorization: Bearer vt_… ─┐                                     ┌─ Rights: role ∩ token scopes ∩ resource
 * Cookie __Host-vt_session ───┴─ SHA-256 ─► side record credential ─┤
 *                                           tokens, users,          ├─ Safeguards: audited, step-up, owners only, If-Match
 *                                           org_members, principals └─ RateLimiter: per org and subject, per address
 * </pre>
 *
 * <p>Callers are remembered for two seconds at most, and not beyond the commit of a batch that touched what they were made of
 * ({@link dev.vt.control.iam.auth.KnownCallers}, docs/adr/0053): a revoked token is dead with the commit of its revocation (A17). Default
 * is refusal; an id below an org is looked up before anything else, and unknown and foreign are one
 * answer (A3). Endpoints say who may call them ({@code http.Access}); their {@code http.Safeguards} add audit and
 * step-up rules, and an audited mutation that does not record itself is not committed. Rates are in
 * memory (S4).
 */
@NullMarked
package dev.vt.control.iam.auth;

import org.jspecify.annotations.NullMarked;
