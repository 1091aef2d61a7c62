@NullMarked
package dev.vt.control.deploy.imageretention;

import org.jspecify.annotations.NullMarked;
