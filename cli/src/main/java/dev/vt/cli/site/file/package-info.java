/** Uploads of large files for the site commands, in parts. */
@NullMarked
package dev.vt.cli.site.file;

import org.jspecify.annotations.NullMarked;
