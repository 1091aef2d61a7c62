/** Commands for the quotas and resource usage of an org. */
@NullMarked
package dev.vt.cli.quota;

import org.jspecify.annotations.NullMarked;
