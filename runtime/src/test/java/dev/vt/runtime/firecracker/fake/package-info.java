/**
 * A fake Firecracker that implements the API, with a simulated guest behind its vsock. The driver starts it like the
 * real one: through a jailer, in a jail and under its own uid. It runs no guest code and tests only the driver.
 */
@NullUnmarked
package dev.vt.runtime.firecracker.fake;

import org.jspecify.annotations.NullUnmarked;
