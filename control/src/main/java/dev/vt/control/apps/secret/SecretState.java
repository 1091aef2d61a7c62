package dev.vt.control.apps.secret;

import java.util.List;

/** The state of a secret bundle. */
sealed interface SecretState {
    record Absent() implements SecretState {}

    /** Created but without a version. This state exists only between two events of one batch. */
    record Empty() implements SecretState {}

    record Current(String versionId, int number, String cause, String fingerprint, List<String> keys)
            implements SecretState {
        public Current {
            keys = List.copyOf(keys);
        }
    }
}
