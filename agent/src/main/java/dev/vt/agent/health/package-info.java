/** Health probes: connections from the node to a workload's overlay address, and commands in its guest. */
@NullMarked
package dev.vt.agent.health;

import org.jspecify.annotations.NullMarked;
