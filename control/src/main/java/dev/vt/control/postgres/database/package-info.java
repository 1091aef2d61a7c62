/**
 * The stored state of a database: its events, its view, its key, and the leader's latest observation.
 *
 * <pre>
 * creating → running → deleting → deleted
 *    └─────→ failed ───────┘
 * </pre>
 */
@NullMarked
package dev.vt.control.postgres.database;

import org.jspecify.annotations.NullMarked;
