package dev.vt.control.apps.release;

/** The state of a release. */
sealed interface ReleaseState {
    record Absent() implements ReleaseState {}

    record Released(int number, String imageDigest, String manifestHash) implements ReleaseState {}
}
