package dev.vt.control.storage.volumebackup;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The status of a snapshot, backup or restore. */
enum JobState {
    QUEUED,
    RUNNING,
    SUCCEEDED,
    FAILED;

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean ended() {
        return this == SUCCEEDED || this == FAILED;
    }

    /** Only forward transitions are allowed, and an ended job never changes. */
    boolean mayBecome(JobState next) {
        return switch (this) {
            case QUEUED -> next != QUEUED;
            case RUNNING -> next.ended();
            case SUCCEEDED, FAILED -> false;
        };
    }

    static Optional<JobState> of(String word) {
        return Stream.of(values()).filter(one -> one.word().equals(word)).findFirst();
    }
}
