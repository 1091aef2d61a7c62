@NullMarked
package dev.vt.cli.export;

import org.jspecify.annotations.NullMarked;
