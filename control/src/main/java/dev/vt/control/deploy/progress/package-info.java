/**
 * Follows the groups of each unfinished deploy, and appends {@code deploy.status_changed} when it starts to roll out,
 * succeeds, fails or is superseded. The rules are in {@code scheduler}.
 */
@NullMarked
package dev.vt.control.deploy.progress;

import org.jspecify.annotations.NullMarked;
