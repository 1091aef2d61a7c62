package dev.vt.control.compute.task;

import java.util.Locale;

/** The states of a task; all but the first two are final. */
public enum TaskStatus {
    PENDING,
    /** It has an instance, which may still be booting or already stopping. */
    RUNNING,
    SUCCEEDED,
    FAILED,
    CANCELLED,
    SKIPPED;

    public boolean isFinal() {
        return this != PENDING && this != RUNNING;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static TaskStatus of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
