/** Temporary disks that the agent creates for one boot of a VM: scratch disks and ISO images. */
@NullMarked
package dev.vt.agent.disk;

import org.jspecify.annotations.NullMarked;
