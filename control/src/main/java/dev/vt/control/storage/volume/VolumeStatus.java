package dev.vt.control.storage.volume;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What a volume's node said of it last, or the server decided (storage.md §3). */
public enum VolumeStatus {
    CREATING,
    AVAILABLE,
    ATTACHING,
    IN_USE,
    DETACHING,
    DELETING,
    DELETED,
    ERROR;

    /** As events and answers have it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<VolumeStatus> of(String word) {
        return Stream.of(values()).filter(one -> one.word().equals(word)).findFirst();
    }
}
