package dev.vt.control.apps.secret;

import java.util.List;

/** The events of a secret bundle. */
sealed interface SecretEvent {
    record Created(String format) implements SecretEvent {}

    /**
     * @param number consecutive within the bundle, from 1
     * @param cause {@code set}, {@code unset}, {@code import} or {@code confirm_none}
     * @param fingerprint the HMAC of the canonical file under the org's key
     * @param keys the variable names, sorted
     */
    record VersionSet(String versionId, int number, String cause, String fingerprint, List<String> keys)
            implements SecretEvent {
        public VersionSet {
            keys = List.copyOf(keys);
        }
    }

    record MaterialShredded(List<String> versionIds) implements SecretEvent {
        public MaterialShredded {
            versionIds = List.copyOf(versionIds);
        }
    }
}
