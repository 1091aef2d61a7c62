/**
 * What features report for the list of problems and the list of running operations. Both lists are computed on each read
 * and never stored; {@code server.overview} collects and serves them (ADR 203). A problem that lasts becomes an alert (ADR 205).
 */
@NullMarked
package dev.vt.control.framework.overview;

import org.jspecify.annotations.NullMarked;
