package dev.vt.control.storage.volume;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The status of a volume: the latest report of its node, or a later decision of the server. */
public enum VolumeStatus {
    CREATING,
    AVAILABLE,
    ATTACHING,
    IN_USE,
    DETACHING,
    DELETING,
    DELETED,
    ERROR;

    /** Returns the name used in events and responses. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public static Optional<VolumeStatus> of(String word) {
        return Stream.of(values()).filter(one -> one.word().equals(word)).findFirst();
    }
}
