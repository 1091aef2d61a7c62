/** Reading vt.toml, and the commands that validate and format it. */
@NullMarked
package dev.vt.cli.manifest;

import org.jspecify.annotations.NullMarked;
