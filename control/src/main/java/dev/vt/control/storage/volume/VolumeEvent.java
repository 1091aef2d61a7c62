package dev.vt.control.storage.volume;

import org.jspecify.annotations.Nullable;

/** The events of a volume. */
sealed interface VolumeEvent {
    record Created(VolumeDefinition volume) implements VolumeEvent {}

    record Updated(@Nullable String name, @Nullable Boolean backupEnabled) implements VolumeEvent {}

    /** The volume's disk was moved to another node. */
    record Adopted(String homeNodeId, String pool) implements VolumeEvent {}

    record Resized(long sizeBytes) implements VolumeEvent {}

    /** The volume was deleted. Its data is retained for the undelete period. */
    record Deleted() implements VolumeEvent {}

    record Undeleted() implements VolumeEvent {}

    record StatusChanged(
            VolumeStatus status,
            @Nullable String reasonCode,
            @Nullable String detail) implements VolumeEvent {}
}
