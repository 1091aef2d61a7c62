/** The commands that move a site's data: {@code vt sites backups}, {@code vt sites import} and {@code vt sites db}. */
@NullMarked
package dev.vt.cli.site.backup;

import org.jspecify.annotations.NullMarked;
