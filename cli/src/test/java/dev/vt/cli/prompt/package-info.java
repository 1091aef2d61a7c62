@NullMarked
package dev.vt.cli.prompt;

import org.jspecify.annotations.NullMarked;
