/** JSON reading and writing without data binding, which would slow down start-up. */
@NullMarked
package dev.vt.cli.json;

import org.jspecify.annotations.NullMarked;
