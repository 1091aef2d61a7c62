package dev.vt.control.apps.secret;

import java.util.List;

/** The commands that a secret bundle accepts. They carry no values; the handler encrypts those separately. */
sealed interface SecretCommand {
    /**
     * Makes new content current.
     *
     * @param cause {@code set}, {@code unset} or {@code import}
     * @param fingerprint the fingerprint of the new canonical file
     * @param keys the variable names, sorted
     */
    record Write(String cause, String fingerprint, List<String> keys) implements SecretCommand {
        public Write {
            keys = List.copyOf(keys);
        }
    }

    /**
     * Confirms that the environment needs no secrets.
     *
     * @param fingerprint the fingerprint of the empty file
     */
    record ConfirmNone(String fingerprint) implements SecretCommand {}
}
