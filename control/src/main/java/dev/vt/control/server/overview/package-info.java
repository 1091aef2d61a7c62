/**
 * Serves the list of problems and the list of running operations, from the sources of all features. It decides nothing
 * about any resource, and stores nothing.
 */
@NullMarked
package dev.vt.control.server.overview;

import org.jspecify.annotations.NullMarked;
