/**
 * Builds bootable root file systems from image digests. A node pulls and builds each digest once and stores the result
 * in a content-addressed cache.
 */
@NullMarked
package dev.vt.images.rootfs;

import org.jspecify.annotations.NullMarked;
