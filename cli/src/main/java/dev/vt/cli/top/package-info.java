/** {@code vt top}: the CPU, memory and request rates of instances, VMs and nodes, from the server's usage history. */
@NullMarked
package dev.vt.cli.top;

import org.jspecify.annotations.NullMarked;
