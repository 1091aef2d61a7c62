package dev.vt.control.previews.policy;

import dev.vt.control.framework.resource.JsonColumns;
import dev.vt.control.framework.resource.ResourceProjection;

/** Maintains the core view {@code preview_policies}. */
final class PreviewPolicyProjection extends ResourceProjection<PreviewPolicyEvent> {
    PreviewPolicyProjection() {
        super(PreviewPolicy.TYPE, PreviewPolicyEvent.CODEC, 1);
    }

    @Override
    protected void project(PreviewPolicyEvent event, Row row) {
        switch (event) {
            case PreviewPolicyEvent.Created(var settings) ->
                row.set("settings", JsonColumns.text(settings)).insert();
            case PreviewPolicyEvent.Updated(var settings) ->
                row.set("settings", JsonColumns.text(settings)).update();
            case PreviewPolicyEvent.Deleted() -> row.delete();
        }
    }
}
