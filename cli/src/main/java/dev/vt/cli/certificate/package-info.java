/** Commands for the TLS certificates of HTTP routes. */
@NullMarked
package dev.vt.cli.certificate;

import org.jspecify.annotations.NullMarked;
