/** Tests. */
@NullUnmarked
package dev.vt.agent.membership;

import org.jspecify.annotations.NullUnmarked;
