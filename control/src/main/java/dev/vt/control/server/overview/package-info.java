/**
 * Serves the list of problems and the list of running operations, from the sources of all features, and reads the
 * problems for alerts. It decides nothing about any resource, and stores nothing.
 */
@NullMarked
package dev.vt.control.server.overview;

import org.jspecify.annotations.NullMarked;
