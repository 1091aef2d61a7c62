/**
 * The uptime check: the leader requests the home page of each production site once a minute, from the site's own host.
 *
 * <p>The latest results of an org are one side record, which every server can read and which a new leader continues from. Only the start and the
 * end of an outage are events. A site whose latest result is old has the status {@code unknown}.
 */
@NullMarked
package dev.vt.control.sites.uptime;

import org.jspecify.annotations.NullMarked;
