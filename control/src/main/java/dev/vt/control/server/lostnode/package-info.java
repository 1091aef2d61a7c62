/** Gives up a lost node, and restores its databases, volumes and VMs on other nodes (ADR 231). */
@NullMarked
package dev.vt.control.server.lostnode;

import org.jspecify.annotations.NullMarked;
