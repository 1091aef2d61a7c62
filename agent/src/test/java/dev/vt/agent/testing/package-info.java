/** Shared test fixtures: a fake server, workloads, and agents on simulated or real hosts. */
@NullUnmarked
package dev.vt.agent.testing;

import org.jspecify.annotations.NullUnmarked;
