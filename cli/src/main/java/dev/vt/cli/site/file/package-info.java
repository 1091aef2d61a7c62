/** Transfers of large files for the site commands: uploads in parts, and downloads. */
@NullMarked
package dev.vt.cli.site.file;

import org.jspecify.annotations.NullMarked;
