package dev.vt.control.apps.release;

import dev.vt.manifest.Manifest;

/** The commands that a release accepts. */
sealed interface ReleaseCommand {
    /** @param manifest a validated manifest */
    record Create(ReleaseImages images, Manifest manifest) implements ReleaseCommand {}
}
