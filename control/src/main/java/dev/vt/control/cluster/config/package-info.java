/**
 * The cluster configuration: one replicated, versioned document.
 *
 * <pre>
 * PUT {document} ─► ConfigSchema ─► config.set ─► config_revisions ─► ConfigWatch ─► ClusterConfig ─► scheduler, detection, limits …
 *                   all violations    whole document    by revision      one per server    typed, immutable
 * </pre>
 *
 * <p>{@link dev.vt.control.cluster.config.ClusterConfig} is the only list of keys. The components of its
 * sections are the keys and
 * their annotations give the defaults and ranges, so the schema, the document and the record cannot disagree. A request
 * may omit keys, but the stored document has all of them, so a revision means the same to every version of vt. Code
 * that uses a key reads it from the supplier each time and never caches it. {@code ClusterConfigKeysTest} checks which
 * keys are read.
 *
 * <p>A revision also stores which keys an operator set. After an upgrade, {@link
 * dev.vt.control.cluster.config.DefaultsReconciler} writes a revision in which the others have the new defaults (ADR 194).
 *
 * <p>Revision 0 is the built-in defaults. A rollback is a new revision with old content, validated against the current
 * rules. No key holds a secret.
 */
@NullMarked
package dev.vt.control.cluster.config;

import org.jspecify.annotations.NullMarked;
