/** Tests. */
@NullUnmarked
package dev.vt.agent.diskjob;

import org.jspecify.annotations.NullUnmarked;
