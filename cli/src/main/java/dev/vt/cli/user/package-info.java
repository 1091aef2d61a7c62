/** Commands for user accounts and org membership. */
@NullMarked
package dev.vt.cli.user;

import org.jspecify.annotations.NullMarked;
