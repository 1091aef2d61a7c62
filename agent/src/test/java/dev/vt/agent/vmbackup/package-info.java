/** Tests. */
@NullUnmarked
package dev.vt.agent.vmbackup;

import org.jspecify.annotations.NullUnmarked;
