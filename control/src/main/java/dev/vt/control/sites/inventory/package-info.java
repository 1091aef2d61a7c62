/**
 * The versions and pending updates of production sites, as their hosts last reported them.
 *
 * <p>An inventory is an observation that the next check replaces, so it is a side record and not an event. Updates never rely on it: each job asks
 * the host again.
 */
@NullMarked
package dev.vt.control.sites.inventory;

import org.jspecify.annotations.NullMarked;
