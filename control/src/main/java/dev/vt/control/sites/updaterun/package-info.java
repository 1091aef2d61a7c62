/**
 * Update runs, which update many sites of an org and retain one report, and the schedule that starts them.
 *
 * <p>A run changes no site itself. The leader queues an ordinary update job for a few sites at a time, and copies the outcome of each into the run,
 * so that the report outlives the jobs. An org has at most one unfinished run.
 *
 * <pre>
 * each site:  waiting -> updating -> updated | reverted | up_to_date | skipped | failed | cancelled
 * </pre>
 */
@NullMarked
package dev.vt.control.sites.updaterun;

import org.jspecify.annotations.NullMarked;
