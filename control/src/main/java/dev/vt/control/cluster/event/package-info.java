/**
 * The API for reading the event log, as pages or as streams. Both use event ids as the cursor. Tenants see only their
 * org's events; operators can read all.
 */
@NullMarked
package dev.vt.control.cluster.event;

import org.jspecify.annotations.NullMarked;
