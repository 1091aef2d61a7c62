package dev.vt.eventlog;

/**
 * Appends batches, which is the only way to change state. Thread-safe. An append blocks until its outcome is known, or
 * for at most 10 s.
 */
public interface EventLog {
    AppendResult append(Batch batch);
}
