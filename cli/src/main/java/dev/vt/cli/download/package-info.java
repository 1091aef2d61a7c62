/** Downloads of large files, and the progress of transfers. */
@NullMarked
package dev.vt.cli.download;

import org.jspecify.annotations.NullMarked;
