/**
 * The schema of {@code vt.toml}. One declarative description, {@link dev.vt.manifest.schema.ManifestSchema}, drives
 * validation, suggestions, defaults, the JSON Schema, the key order of {@code fmt}, the hashes, the differences in a
 * deploy plan and the console's defaults.
 *
 * <p>To add a key, declare it without a default, give it a field in the effective manifest, and read that field in the
 * server; {@code ManifestKeyEffectsTest} fails until you do. Then regenerate the files of {@code JsonSchemaTest},
 * {@code ConsoleDefaultsTest} and {@code ReferencePagesTest} with {@code -Dvt.golden.write=true}.
 *
 * <p>Rules that involve several keys, such as undeclared ports or duplicate hostnames, are in {@code dev.vt.manifest}.
 */
@NullMarked
package dev.vt.manifest.schema;

import org.jspecify.annotations.NullMarked;
