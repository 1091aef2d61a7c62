package dev.vt.control.apps.desired;

import dev.vt.control.apps.release.Release;
import dev.vt.manifest.ProcessSpec;

/** A process type that shall run, with everything that decides how. */
public record DesiredProcess(DesiredRelease desired, Release release, ProcessSpec spec) {}
