/**
 * Parses TOML 1.0 with the location of every value, and writes it back with its comments. Independent of the manifest
 * schema.
 *
 * <p>tomlj does the parsing. Its tables are copied into an immutable {@link dev.vt.manifest.toml.TomlNode} tree, so
 * that each value keeps its source location when two documents are merged.
 */
@NullMarked
package dev.vt.manifest.toml;

import org.jspecify.annotations.NullMarked;
