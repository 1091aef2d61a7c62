package dev.vt.control.apps.secret;

import java.util.List;

/** The state of a secret bundle. */
sealed interface SecretState {
    record Absent() implements SecretState {}

    record Current(String versionId, int number, String cause, String fingerprint, List<String> keys)
            implements SecretState {
        public Current {
            keys = List.copyOf(keys);
        }
    }
}
