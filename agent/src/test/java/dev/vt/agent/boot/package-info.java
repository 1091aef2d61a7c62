/** Tests. */
@NullUnmarked
package dev.vt.agent.boot;

import org.jspecify.annotations.NullUnmarked;
