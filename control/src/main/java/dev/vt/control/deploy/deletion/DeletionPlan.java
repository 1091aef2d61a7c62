package dev.vt.control.deploy.deletion;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import java.util.List;

/** The resources that a cascade deletes. */
record DeletionPlan(
        @Doc("In the order of deletion. The last one is the resource itself.")
        List<Step> steps) {
    /** One deletion. The endpoint {@code <kind>s.delete} performs it. */
    @Schema.Ref("DeletionStep")
    record Step(
            @Doc("The resource type, such as route, attachment, volume, env, app or project.")
            String kind,

            @Schema.Id String id,
            String name,

            @Doc("What else the deletion affects; may be empty.")
            String note,

            @Doc("Whether this is a protected environment, which prevents the cascade.")
            boolean isProtected) {
        Step(String kind, String id, String name, String note) {
            this(kind, id, name, note, false);
        }
    }

    DeletionPlan {
        steps = List.copyOf(steps);
    }
}
