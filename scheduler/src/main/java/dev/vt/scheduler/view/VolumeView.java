package dev.vt.scheduler.view;

import org.jspecify.annotations.Nullable;

/**
 * A volume that a group of the snapshot needs.
 *
 * @param usable it exists on its node and has not failed
 * @param moving it is moving to another node, so no instance may use it
 * @param heldBy an instance outside the snapshot that may still use it; null: none
 */
public record VolumeView(
        String id,
        String homeNodeId,
        boolean usable,
        boolean moving,
        @Nullable String heldBy) {}
