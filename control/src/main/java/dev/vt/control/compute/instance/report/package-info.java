/**
 * Receives the status reports of instances from nodes, and turns their boot timings into metrics and trace spans.
 */
@NullMarked
package dev.vt.control.compute.instance.report;

import org.jspecify.annotations.NullMarked;
