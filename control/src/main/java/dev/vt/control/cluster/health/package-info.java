/** The unauthenticated endpoints that describe a server: health, readiness, version, capabilities and API contracts. */
@NullMarked
package dev.vt.control.cluster.health;

import org.jspecify.annotations.NullMarked;
