/**
 * Channels: the destinations of the alerts of an org or of the operators, and of the cluster's heartbeat.
 *
 * <p><b>Architecture Invariant:</b> events, views and responses contain only the host of a URL. The URL, the signing secret
 * and the SMTP password are in one side record under envelope encryption.
 */
@NullMarked
package dev.vt.control.alerts.channel;

import org.jspecify.annotations.NullMarked;
