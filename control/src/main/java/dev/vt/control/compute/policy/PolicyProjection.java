package dev.vt.control.compute.policy;

import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.resource.ResourceProjection;
import dev.vt.kernel.CanonicalJson;

/** Maintains the core view {@code placement_policies}. */
final class PolicyProjection extends ResourceProjection<PolicyEvent> {
    PolicyProjection() {
        super(PlacementPolicy.TYPE, PolicyEvent.CODEC, 1);
    }

    @Override
    protected void project(PolicyEvent event, Row row) {
        switch (event) {
            case PolicyEvent.Created(String name, PolicySettings settings) ->
                row.set("name", name).set("settings", text(settings)).insert();
            case PolicyEvent.Updated(PolicySettings settings) ->
                row.set("settings", text(settings)).update();
            case PolicyEvent.Deleted() -> row.delete();
        }
    }

    private static String text(PolicySettings settings) {
        return CanonicalJson.text(RecordJson.write(settings));
    }
}
