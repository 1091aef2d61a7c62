/**
 * {@code vt setup}: configures a machine on which the package is installed, as the first machine of a cluster or as a
 * further node, edge or server. It writes {@code /etc/vt}, enrolls the roles and starts their systemd units, using the commands that an
 * operator could run by hand. Each step checks the machine first, so a run that failed can be repeated.
 */
@NullMarked
package dev.vt.distribution.setup;

import org.jspecify.annotations.NullMarked;
