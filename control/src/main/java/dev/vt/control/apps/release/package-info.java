/**
 * Releases. A release is an immutable pair of a manifest and an image pinned by digest. It belongs to an app and can be
 * deployed to any of its environments.
 *
 * <pre>
 * Absent ──Create──► Released
 * </pre>
 *
 * <p>Invariants: an app's release numbers are consecutive. An app has one release per image digest and manifest hash,
 * so creating it again returns the existing one. A release is never changed or deleted, because rollbacks need it.
 *
 * <p>{@link dev.vt.control.apps.release.ImageLookup} resolves the tag once, at creation. Moving the tag later has no
 * effect.
 */
@NullMarked
package dev.vt.control.apps.release;

import org.jspecify.annotations.NullMarked;
