package dev.vt.control.apps.release;

import dev.vt.manifest.Manifest;

/** The commands that a release accepts. */
sealed interface ReleaseCommand {
    /**
     * @param imageRef the reference as the user wrote it
     * @param manifest a validated manifest
     */
    record Create(String imageRef, ReleaseImage image, Manifest manifest) implements ReleaseCommand {}
}
