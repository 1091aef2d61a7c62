/** Tests of the rules for alerts. */
@NullMarked
package dev.vt.control.alerts.alert;

import org.jspecify.annotations.NullMarked;
