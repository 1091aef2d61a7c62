package dev.vt.eventlog;

/**
 * Receives the changes to this server's database, including those to side records, which no cursor shows. It is meant
 * for in-memory caches, and is called after the commit but before the change is acknowledged. Runs on the apply thread,
 * so implementations must be fast.
 */
public interface ChangeListener {
    ChangeListener NONE = new ChangeListener() {
        @Override
        public void changed(Batch batch) {}

        @Override
        public void everything() {}
    };

    /**
     * Reports a batch that may have been applied. Also called for a rejected batch, and when the outcome of the commit
     * is unknown.
     */
    void changed(Batch batch);

    /** Reports that any row may have changed: a snapshot was installed, or another server writes to the database. */
    void everything();
}
