/**
 * The schema of {@code vt.toml}. One declarative description, {@link dev.vt.manifest.schema.ManifestSchema}, drives
 * validation, suggestions, defaults, the JSON Schema and the key order of {@code fmt}.
 *
 * <p>Rules that involve several keys, such as undeclared ports or duplicate hostnames, are in {@code dev.vt.manifest}.
 */
@NullMarked
package dev.vt.manifest.schema;

import org.jspecify.annotations.NullMarked;
