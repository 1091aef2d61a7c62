/**
 * Managed PostgreSQL. A database runs as an ordinary app that only this domain may change. The leader creates its data directory and roles, and
 * copies its WAL and base backups to a backup store, by running commands in its instance (ADR 206).
 */
@NullMarked
package dev.vt.control.postgres;

import org.jspecify.annotations.NullMarked;
