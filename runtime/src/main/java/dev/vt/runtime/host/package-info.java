/**
 * Linux host facilities that the drivers share: process identity across restarts, cgroups, disk files and the TSC
 * frequency. Reads {@code /proc} and {@code /sys}, and is independent of any VMM.
 */
@NullMarked
package dev.vt.runtime.host;

import org.jspecify.annotations.NullMarked;
