package dev.vt.eventlog.store;

import java.sql.SQLException;

/** Distinguishes transient database failures from bugs. */
final class Failures {
    private Failures() {}

    /**
     * Whether the failure is a lost connection, a deadlock, a full disk or a server shutdown, after which the same
     * batch may succeed.
     */
    static boolean isTransient(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof SQLException sql && sql.getSQLState() != null) {
                String state = sql.getSQLState();
                return state.startsWith("08")
                        || state.startsWith("40")
                        || state.startsWith("53")
                        || state.startsWith("57")
                        || state.startsWith("58");
            }
        }
        return false;
    }
}
