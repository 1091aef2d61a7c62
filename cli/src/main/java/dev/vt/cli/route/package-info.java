/** Commands for routes, their public endpoints, and hostname reservations. */
@NullMarked
package dev.vt.cli.route;

import org.jspecify.annotations.NullMarked;
