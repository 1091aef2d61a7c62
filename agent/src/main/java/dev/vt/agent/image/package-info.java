/** Root file systems for instances: fetches pull credentials from a server and the image from the cache. */
@NullMarked
package dev.vt.agent.image;

import org.jspecify.annotations.NullMarked;
