/**
 * The HTTP layer of the control plane. It implements what all endpoints share, so that handlers contain only the logic
 * of their resource.
 *
 * <pre>
 * socket → HttpServer → Router → authenticate → org member? scope? → parameters, key, body → Handler → Reply
 * </pre>
 *
 * <p>An {@link dev.vt.control.framework.http.Endpoint} is data, so tests can enumerate endpoints: each is tried without
 * a token, and each
 * must be in the OpenAPI document. Every refusal is a {@link dev.vt.kernel.Problem} and is sent as
 * {@code application/problem+json}.
 *
 * <p><b>Architecture Invariant:</b> only endpoints with {@link dev.vt.control.framework.http.Access.Anonymous} respond
 * without a
 * token. <b>Architecture Invariant:</b> a handler below {@code /v1/orgs/{org_id}} runs only for a member of that org.
 */
@NullMarked
package dev.vt.control.framework.http;

import org.jspecify.annotations.NullMarked;
