package dev.vt.control.apps.project;

import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code projects}. */
final class ProjectProjection extends ResourceProjection<ProjectEvent> {
    ProjectProjection() {
        super(Project.TYPE, ProjectEvent.CODEC, 1);
    }

    @Override
    protected void project(ProjectEvent event, Row row) {
        switch (event) {
            case ProjectEvent.Created(var name, var description) ->
                row.set("name", name).set("description", description).insert();
            case ProjectEvent.Updated(var name, var description) ->
                row.setIfPresent("name", name)
                        .setIfPresent("description", description)
                        .update();
            case ProjectEvent.Deleted() -> row.delete();
        }
    }
}
