/** Images on disk: OCI layouts are written for samples and tests; layouts and archives are read to be pushed. */
@NullMarked
package dev.vt.images.layout;

import org.jspecify.annotations.NullMarked;
