/** {@code vt vms disks}: the data disks of standalone VMs. */
@NullMarked
package dev.vt.cli.disk;

import org.jspecify.annotations.NullMarked;
