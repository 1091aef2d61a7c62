/** {@code vt bench}: benchmarks of the agent's real code paths, without a server. */
@NullMarked
package dev.vt.agent.bench;

import org.jspecify.annotations.NullMarked;
