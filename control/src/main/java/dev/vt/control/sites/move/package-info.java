/**
 * Moves a site to another host, and recovers the sites of a lost host from their backups.
 *
 * <pre>
 * move:      copy files ──► pause ──► copy the rest ──► seal ──► site.moved ──► resume on the new host ──► delete the previous copy
 * recovery:  site.moved ──► restore each environment          the lost host returns ──► its copies are paused
 * </pre>
 *
 * <p><b>Invariant:</b> only the host that the log names is ever told to resume a site. A job that cannot tell whether {@code site.moved} was
 * committed resumes neither copy, and leaves the decision to its next attempt or to a reset.
 */
@NullMarked
package dev.vt.control.sites.move;

import org.jspecify.annotations.NullMarked;
