package dev.vt.control.apps.release;

import dev.vt.manifest.Manifest;

/** The events of a release. */
sealed interface ReleaseEvent {
    /** @param number consecutive within the app, from 1 */
    record Created(int number, String imageRef, ReleaseImage image, Manifest manifest) implements ReleaseEvent {}
}
