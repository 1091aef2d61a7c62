/** Alerts, and the channels that they are sent to. */
@NullMarked
package dev.vt.cli.alert;

import org.jspecify.annotations.NullMarked;
