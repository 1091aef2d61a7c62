/** {@code vt orgs roles}, {@code vt orgs grants} and {@code vt orgs reviews}. */
@NullMarked
package dev.vt.cli.grant;

import org.jspecify.annotations.NullMarked;
