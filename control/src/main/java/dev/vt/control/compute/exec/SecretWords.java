package dev.vt.control.compute.exec;

import dev.vt.manifest.secrets.SecretBundle;

/** The secrets of an environment, to be found in what people type (exec-and-logs.md §5). Thread-safe. */
@FunctionalInterface
public interface SecretWords {
    /** The current values; the caller closes them. */
    SecretBundle of(String envId);
}
