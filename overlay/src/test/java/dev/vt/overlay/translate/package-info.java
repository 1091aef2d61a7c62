/** Tests of translation. */
@NullUnmarked
package dev.vt.overlay.translate;

import org.jspecify.annotations.NullUnmarked;
