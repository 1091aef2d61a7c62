/**
 * The state machine of a VM: its values, commands, events and pure deciders. The parent package has the diagram.
 */
@NullMarked
package dev.vt.control.compute.vm.state;

import org.jspecify.annotations.NullMarked;
