/**
 * The input of the planner: plain values that the control plane reads from its core views, at one event id.
 *
 * <p>These types do not depend on their source, and no list has a meaningful order:
 * {@link dev.vt.scheduler.view.Snapshot} sorts its input.
 */
@NullMarked
package dev.vt.scheduler.view;

import org.jspecify.annotations.NullMarked;
