/**
 * What an instance runs: the process of a release with its environment's overrides, or the command of a task, as the
 * spec that a node receives.
 */
@NullMarked
package dev.vt.control.compute.workload;

import org.jspecify.annotations.NullMarked;
