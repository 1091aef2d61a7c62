/** Commands that plan, start, roll back and list deploys. */
@NullMarked
package dev.vt.cli.deploy;

import org.jspecify.annotations.NullMarked;
