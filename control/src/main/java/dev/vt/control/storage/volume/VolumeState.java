package dev.vt.control.storage.volume;

import org.jspecify.annotations.Nullable;

/** The state of a volume that {@link VolumeDecider} works on. */
sealed interface VolumeState {
    record Absent() implements VolumeState {}

    /** The volume exists and is not deleted. */
    record Live(
            VolumeDefinition volume,
            VolumeStatus status,
            @Nullable String reasonCode) implements VolumeState {}

    /** The volume is deleted, but its data is retained and it can be undeleted. */
    record Held(
            VolumeDefinition volume,
            VolumeStatus status,
            @Nullable String reasonCode) implements VolumeState {}

    /** The node is freeing the data. */
    record Deleting(VolumeDefinition volume) implements VolumeState {}

    record Gone() implements VolumeState {}
}
