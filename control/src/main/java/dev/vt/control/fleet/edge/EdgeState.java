package dev.vt.control.fleet.edge;

import java.util.Locale;

/** The state of an edge. */
sealed interface EdgeState {
    record Absent() implements EdgeState {}

    record Member(Admission admission) implements EdgeState {}

    enum Admission {
        /** The edge has its certificate but has never connected. */
        ENROLLED,
        ACTIVE,
        DRAINING,
        DISABLED,
        REVOKED;

        String wire() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Admission of(String wire) {
            return valueOf(wire.toUpperCase(Locale.ROOT));
        }
    }
}
