/**
 * The contract of the event log, as abstract tests. A module that implements a mode extends them with a
 * {@link dev.vt.testkit.LogSetup}. {@code Shop} is the small domain model that they use.
 */
@NullMarked
package dev.vt.testkit.log;

import org.jspecify.annotations.NullMarked;
