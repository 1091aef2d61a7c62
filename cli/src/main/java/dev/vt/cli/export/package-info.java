/**
 * Writes a project to a directory from which it runs with Compose, or is applied to another cluster (ADR 204).
 * {@link dev.vt.cli.export.ProjectExport} reads and writes; {@link dev.vt.cli.export.ComposeProject} is pure.
 */
@NullMarked
package dev.vt.cli.export;

import org.jspecify.annotations.NullMarked;
