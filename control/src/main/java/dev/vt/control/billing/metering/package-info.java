/**
 * Derives from the log which reservations were charged, and when. A charge is an interval with a constant amount of one
 * {@link dev.vt.control.billing.metering.Meter}. Event times never decrease, so no interval is negative, and no event can
 * change a month once the log has passed its end.
 */
@NullMarked
package dev.vt.control.billing.metering;

import org.jspecify.annotations.NullMarked;
