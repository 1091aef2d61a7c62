/** Tests of disk headers, boot records and OVA archives. */
@NullMarked
package dev.vt.images.disk;

import org.jspecify.annotations.NullMarked;
