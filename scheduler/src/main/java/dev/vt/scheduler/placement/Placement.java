package dev.vt.scheduler.placement;

import dev.vt.scheduler.view.Resources;

/** The node chosen for an instance, or the reason why none fits. */
public sealed interface Placement {

    /**
     * A successful placement.
     *
     * @param reserved the instance's resources with the driver's overhead
     * @param overheadBytes part of {@code reserved}
     */
    record Placed(String nodeId, String driver, Resources reserved, long overheadBytes, String address)
            implements Placement {}

    /**
     * A failed placement.
     *
     * @param reason a code from {@link dev.vt.scheduler.view.Reasons}
     * @param detail one sentence for users; may differ between passes for the same reason
     */
    record Blocked(String reason, String detail) implements Placement {}
}
