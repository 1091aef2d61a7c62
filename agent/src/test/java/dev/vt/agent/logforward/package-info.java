/** Tests. */
@NullUnmarked
package dev.vt.agent.logforward;

import org.jspecify.annotations.NullUnmarked;
