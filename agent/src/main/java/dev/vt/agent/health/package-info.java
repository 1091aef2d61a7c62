/** Health probes from the node to a workload's overlay address. */
@NullMarked
package dev.vt.agent.health;

import org.jspecify.annotations.NullMarked;
