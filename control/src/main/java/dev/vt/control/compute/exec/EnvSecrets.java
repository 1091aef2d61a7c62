package dev.vt.control.compute.exec;

import dev.vt.manifest.secrets.SecretBundle;

/** Supplies the secrets of an environment, for redacting them from user input. Thread-safe. */
@FunctionalInterface
public interface EnvSecrets {
    /** Returns the current values. The caller must close the bundle. */
    SecretBundle of(String envId);
}
