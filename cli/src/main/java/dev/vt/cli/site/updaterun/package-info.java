/** The commands that concern the updates of many sites: the table of versions, update runs, and their schedule. */
@NullMarked
package dev.vt.cli.site.updaterun;

import org.jspecify.annotations.NullMarked;
