/** Decides the status of a deploy from the state of its groups. Terminal states are final. */
@NullMarked
package dev.vt.scheduler.deploy;

import org.jspecify.annotations.NullMarked;
