/** CLI errors: their codes, exit codes and suggested fixes. */
@NullMarked
package dev.vt.cli.error;

import org.jspecify.annotations.NullMarked;
