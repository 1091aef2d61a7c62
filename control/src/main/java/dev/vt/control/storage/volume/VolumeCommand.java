package dev.vt.control.storage.volume;

import org.jspecify.annotations.Nullable;

/** What may be asked of a volume. */
sealed interface VolumeCommand {
    record Create(VolumeDefinition volume) implements VolumeCommand {}

    record Update(String name, boolean backupEnabled) implements VolumeCommand {}

    /** Its disk is in another node now. */
    record Adopt(String nodeId, String pool) implements VolumeCommand {}

    record Resize(long sizeBytes) implements VolumeCommand {}

    /** @param atOnce without the hold */
    record Delete(boolean atOnce) implements VolumeCommand {}

    record Undelete() implements VolumeCommand {}

    /** The hold is over: the node may free the bytes. */
    record EndHold() implements VolumeCommand {}

    /** The home node was deleted, and the bytes with it. */
    record Lose() implements VolumeCommand {}

    /** What the home node says. */
    record Report(
            VolumeStatus status,
            @Nullable String reasonCode,
            @Nullable String detail) implements VolumeCommand {}
}
