/**
 * Where instances of an environment may go outside of the cluster (network.md §8): everywhere, to what it lists, or nowhere.
 *
 * <p>An environment says what it wants; the cluster's configuration ({@code network.egress}) is the most that any may have, so what
 * holds is what both allow. It is an event of the environment, and travels in the plan of each node that has instances of it; what
 * is taken away ends at once, open connections too.
 */
@NullMarked
package dev.vt.control.network.egress;

import org.jspecify.annotations.NullMarked;
