/**
 * Alerts, and their delivery to people. {@code alert} derives alerts from the list of problems, {@code channel} stores
 * where they go, {@code sender} speaks HTTP and SMTP, and {@code notification} queues and retries (ADR 205).
 */
@NullMarked
package dev.vt.control.alerts;

import org.jspecify.annotations.NullMarked;
