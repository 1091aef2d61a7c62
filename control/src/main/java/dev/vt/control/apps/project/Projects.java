package dev.vt.control.apps.project;

import dev.vt.control.framework.resource.ResourceQueries;
import dev.vt.control.framework.resource.StateReader;

/** Looks up projects for other packages. Thread-safe. */
public final class Projects extends ResourceQueries<Project> {

    public Projects(StateReader state) {
        super(state, Project.TYPE);
    }
}
