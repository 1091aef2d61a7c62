/** The agent's state files. Writes are atomic, so a crash never leaves a partial file. */
@NullMarked
package dev.vt.agent.state;

import org.jspecify.annotations.NullMarked;
