@NullMarked
package dev.vt.control.transport.machineapi;

import org.jspecify.annotations.NullMarked;
