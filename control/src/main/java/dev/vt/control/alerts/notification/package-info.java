/**
 * Notifications: one message for one channel, with its delivery attempts. Also the heartbeat, and the retention of alerts.
 *
 * <pre>
 * pending ──attempt succeeds──► delivered
 *    │ ▲──attempt fails, with a retry
 *    └────last attempt fails──► failed
 * </pre>
 *
 * <p>Delivery is at least once: a leader that dies between sending and recording is followed by one that sends the same id again.
 */
@NullMarked
package dev.vt.control.alerts.notification;

import org.jspecify.annotations.NullMarked;
