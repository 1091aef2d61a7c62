package dev.vt.manifest;

import java.util.List;

/** The result of parsing and validating a manifest. */
public sealed interface ManifestResult {
    /** A valid manifest, with its warnings in file order. */
    record Valid(Manifest manifest, List<Finding> warnings) implements ManifestResult {
        public Valid {
            warnings = List.copyOf(warnings);
        }
    }

    /** An invalid manifest: all errors (at least one) and warnings, each in file order. */
    record Invalid(List<Finding> errors, List<Finding> warnings) implements ManifestResult {
        public Invalid {
            errors = List.copyOf(errors);
            warnings = List.copyOf(warnings);
        }
    }
}
