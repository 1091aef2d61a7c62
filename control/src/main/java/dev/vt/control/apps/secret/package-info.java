/**
 * Secret bundles. An environment's bundle is a series of immutable versions of a set of variables, each delivered to
 * instances as one file. Events hold names and a fingerprint; the values are encrypted in side records.
 *
 * <pre>
 * Absent ──Set, Import, ConfirmNone──► Current(1) ──Set, Unset, Import, Rotate, Rollback, ConfirmNone──► Current(n)
 *
 * values ─SecretBundle─► canonical file ─seal(data key, AAD)─► secret_material ◄─open─ SecretDelivery ─► node
 *                                          data key ─wrap(master key)─┘
 * </pre>
 *
 * <p>Invariants: a version never changes. Content equal to the current version creates no new one. Material can be
 * decrypted only for the version that it was encrypted for. The handler encrypts values before the append.
 *
 * <p><b>Architecture Invariant:</b> no endpoint returns a stored value, and no event contains one.
 */
@NullMarked
package dev.vt.control.apps.secret;

import org.jspecify.annotations.NullMarked;
