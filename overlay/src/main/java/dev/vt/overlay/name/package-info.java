/**
 * DNS inside the cluster. Every node serves the zone {@code vt.internal} at {@code S:1::53} from its plan.
 * {@link dev.vt.overlay.name.Zone} decides which client sees which names; dnsjava handles the wire format (RFC 1035,
 * 2782, 6891).
 */
@NullMarked
package dev.vt.overlay.name;

import org.jspecify.annotations.NullMarked;
