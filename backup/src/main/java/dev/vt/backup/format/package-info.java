/** The formats of stored backups that both the cluster and the client read. */
@NullMarked
package dev.vt.backup.format;

import org.jspecify.annotations.NullMarked;
