/**
 * Serves the web console, a single-page application that the build places on the classpath under
 * {@code dev/vt/console/}.
 *
 * <pre>
 * /assets/NAME                      the file; its name contains a content hash, so it is cached for a year
 * /ui, /ui/…                        a redirect to /
 * /, and other paths that ask       index.html, never cached; the application routes in the browser
 *   for text/html
 * </pre>
 *
 * <p>Requests below the API's top-level paths never reach this package. The files are public: the console has no
 * privileges of its own and calls the API with the user's session.
 */
@NullMarked
package dev.vt.control.server.console;

import org.jspecify.annotations.NullMarked;
