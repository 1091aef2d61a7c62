/** Start-up and wiring of the agent: its commands, options, drivers, inventory and heartbeat. */
@NullMarked
package dev.vt.agent.node;

import org.jspecify.annotations.NullMarked;
