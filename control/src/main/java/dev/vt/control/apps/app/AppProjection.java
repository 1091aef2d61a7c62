package dev.vt.control.apps.app;

import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code apps}. */
final class AppProjection extends ResourceProjection<AppEvent> {
    AppProjection() {
        super(App.TYPE, AppEvent.CODEC, 1);
    }

    @Override
    protected void project(AppEvent event, Row row) {
        switch (event) {
            case AppEvent.Created(var name, var description) ->
                row.set("name", name).set("description", description).insert();
            case AppEvent.Updated(var name, var description) ->
                row.setIfPresent("name", name)
                        .setIfPresent("description", description)
                        .update();
            case AppEvent.Deleted() -> row.delete();
        }
    }
}
