package dev.vt.control.apps.desired;

import dev.vt.control.apps.release.Release;
import dev.vt.manifest.ProcessSpec;

/** A deployed process type, with its release and its effective spec. */
public record DesiredProcess(DesiredRelease desired, Release release, ProcessSpec spec) {}
