package dev.vt.control.storage.volume;

import org.jspecify.annotations.Nullable;

/** What happened to a volume (state.md §3). */
sealed interface VolumeEvent {
    record Created(VolumeDefinition volume) implements VolumeEvent {}

    record Updated(@Nullable String name, @Nullable Boolean backupEnabled) implements VolumeEvent {}

    /** Its disk was brought to another node (storage.md §8). */
    record Adopted(String homeNodeId, String pool) implements VolumeEvent {}

    record Resized(long sizeBytes) implements VolumeEvent {}

    /** Its bytes are held from now on. */
    record Deleted() implements VolumeEvent {}

    record Undeleted() implements VolumeEvent {}

    record StatusChanged(
            VolumeStatus status,
            @Nullable String reasonCode,
            @Nullable String detail) implements VolumeEvent {}
}
