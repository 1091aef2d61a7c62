@NullMarked
package dev.vt.control.deploy.deletion;

import org.jspecify.annotations.NullMarked;
