/** {@code vt sites hosts}: the machines that run WordPress sites. */
@NullMarked
package dev.vt.cli.site.host;

import org.jspecify.annotations.NullMarked;
