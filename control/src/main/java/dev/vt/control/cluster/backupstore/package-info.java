/** What the cluster retains about its backup stores beside the configuration: credentials, the public keys of recovery files, and whether it may write. */
@NullMarked
package dev.vt.control.cluster.backupstore;

import org.jspecify.annotations.NullMarked;
