/** Creates, observes, backs up, drills and deletes databases. Every step can be repeated, so a new leader continues from the log. */
@NullMarked
package dev.vt.control.postgres.lifecycle;

import org.jspecify.annotations.NullMarked;
