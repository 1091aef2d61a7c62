/** Commands for standalone VMs, their templates and their disk operations. */
@NullMarked
package dev.vt.cli.vm;

import org.jspecify.annotations.NullMarked;
