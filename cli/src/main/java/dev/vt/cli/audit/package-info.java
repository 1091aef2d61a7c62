/** Commands that query and export the audit log. */
@NullMarked
package dev.vt.cli.audit;

import org.jspecify.annotations.NullMarked;
