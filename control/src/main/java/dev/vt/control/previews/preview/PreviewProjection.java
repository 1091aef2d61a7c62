package dev.vt.control.previews.preview;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;
import org.jspecify.annotations.Nullable;

/** Maintains the core view {@code previews}. */
final class PreviewProjection extends ResourceProjection<PreviewEvent> {
    PreviewProjection() {
        super(Preview.TYPE, PreviewEvent.CODEC, 1);
    }

    @Override
    protected void project(PreviewEvent event, Row row) {
        switch (event) {
            case PreviewEvent.Created(var name, var revision) ->
                phase(row, Preview.Phase.PREPARING, null)
                        .set("name", name)
                        .set("revision", JsonColumns.text(revision))
                        .insert();
            case PreviewEvent.Updated(var revision) ->
                phase(row, Preview.Phase.PREPARING, null)
                        .set("revision", JsonColumns.text(revision))
                        .update();
            case PreviewEvent.DatabaseForked(var id) ->
                row.set("database_id", id).update();
            case PreviewEvent.DeployStarted() ->
                phase(row, Preview.Phase.STARTED, null).update();
            case PreviewEvent.Failed(var detail) ->
                phase(row, Preview.Phase.FAILED, detail).update();
            case PreviewEvent.DeletionRequested(var reason) ->
                phase(row, Preview.Phase.DELETING, reason).update();
            case PreviewEvent.Deleted() -> row.delete();
        }
    }

    private static Row phase(Row row, Preview.Phase phase, @Nullable String detail) {
        return row.set("phase", JsonColumns.text(phase)).set("detail", detail);
    }
}
