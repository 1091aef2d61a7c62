package dev.vt.control.storage.volume;

import org.jspecify.annotations.Nullable;

/** A volume as far as decisions need it. */
sealed interface VolumeState {
    record Absent() implements VolumeState {}

    /** Somebody has it. */
    record Live(
            VolumeDefinition volume,
            VolumeStatus status,
            @Nullable String reasonCode) implements VolumeState {}

    /** Deleted, and its bytes are still there (ST8). */
    record Held(
            VolumeDefinition volume,
            VolumeStatus status,
            @Nullable String reasonCode) implements VolumeState {}

    /** The node frees the bytes. */
    record Deleting(VolumeDefinition volume) implements VolumeState {}

    record Gone() implements VolumeState {}
}
