/**
 * Creates the first operator of a cluster, and restores an operator's access. Both require access to a server's data
 * directory.
 *
 * <pre>
 * server start, no user yet ──► code file 0600 ──► POST /v1/bootstrap {code, email, org_name} ──► user, org, owner, token
 *                                                                                                in one batch
 * </pre>
 *
 * <p>The batch claims {@code cluster/bootstrap}, so concurrent requests cannot bootstrap twice. The code is valid for
 * an hour, and is invalidated by a restart, five failed attempts, or its use.
 *
 * <p>Recovery uses the same endpoint. {@code vt server recover-operator}, run on the leader's data directory, writes a
 * recovery code, which the endpoint accepts even though users exist. The server audits the creation of the code and
 * every attempt to use it. {@code vt server reset-password} writes such a code on any server, and exchanges it there
 * for an invitation ({@link dev.vt.control.iam.bootstrap.PasswordReset}).
 */
@NullMarked
package dev.vt.control.iam.bootstrap;

import org.jspecify.annotations.NullMarked;
