/**
 * Parses, validates and normalizes {@code vt.toml}, the manifest that describes an app.
 *
 * <pre>
 * bytes → toml (positions) → schema shapes + rules → findings
 *                                                  → normalized JSON → manifest_hash
 *                                                       └ + environments.&lt;name&gt; → {@link dev.vt.manifest.EffectiveManifest}
 * </pre>
 *
 * <p>{@link dev.vt.manifest.Manifests} is the entry point. The schema is declared as data in
 * {@code dev.vt.manifest.schema}.
 *
 * <p><b>Architecture Invariant:</b> the CLI and the server use the same validator. Nothing here does I/O or checks
 * server state, such as who owns a hostname or which images exist.
 *
 * <p><b>Architecture Invariant:</b> the defaults of {@code v1} never change, because the hashes of stored releases
 * depend on them.
 */
@NullMarked
package dev.vt.manifest;

import org.jspecify.annotations.NullMarked;
