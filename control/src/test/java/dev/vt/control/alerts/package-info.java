/** Tests of alerts through the API, with a real HTTP receiver. */
@NullMarked
package dev.vt.control.alerts;

import org.jspecify.annotations.NullMarked;
