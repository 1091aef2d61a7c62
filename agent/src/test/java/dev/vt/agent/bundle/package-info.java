@NullMarked
package dev.vt.agent.bundle;

import org.jspecify.annotations.NullMarked;
