/** Commands for the control plane: its servers, event log, backups, CA, configuration and default kernel. */
@NullMarked
package dev.vt.cli.cluster;

import org.jspecify.annotations.NullMarked;
