package dev.vt.control.sites.site;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code sites}. */
public final class SiteProjection extends ResourceProjection<SiteEvent> {
    public SiteProjection() {
        super(Site.TYPE, SiteEvent.CODEC, 1);
    }

    @Override
    protected void project(SiteEvent event, Row row) {
        switch (event) {
            case SiteEvent.Created(var name, var hostId, var productionEnvId) ->
                row.set("name", name)
                        .set("host_id", hostId)
                        .set("production_env_id", productionEnvId)
                        .set("state", JsonColumns.text(SiteState.CREATING))
                        .insert();
            case SiteEvent.StateChanged(var state) ->
                row.set("state", JsonColumns.text(state)).update();
            case SiteEvent.MoveRequested _ -> row.update();
            case SiteEvent.Moved(var hostId) -> row.set("host_id", hostId).update();
            case SiteEvent.Deleted() -> row.delete();
        }
    }
}
