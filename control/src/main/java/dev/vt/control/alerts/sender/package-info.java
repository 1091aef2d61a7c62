/**
 * Sends one message to one channel, by HTTP or SMTP, within a deadline. It stores nothing and never retries.
 *
 * <p>Users choose the destinations, so responses are untrusted: their size is bounded, redirects are not followed, and no
 * error contains a URL, a password or the body of an HTTP response.
 */
@NullMarked
package dev.vt.control.alerts.sender;

import org.jspecify.annotations.NullMarked;
