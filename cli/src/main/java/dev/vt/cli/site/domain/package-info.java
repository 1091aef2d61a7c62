/** {@code vt sites domains}: the hostnames and certificates of site environments. */
@NullMarked
package dev.vt.cli.site.domain;

import org.jspecify.annotations.NullMarked;
