/** Deletes a project, an app or an environment together with its contents. */
@NullMarked
package dev.vt.cli.cascade;

import org.jspecify.annotations.NullMarked;
