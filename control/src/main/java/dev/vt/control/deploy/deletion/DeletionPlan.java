package dev.vt.control.deploy.deletion;

import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The resources that a cascade deletes. */
record DeletionPlan(
        @Doc("In the order of deletion. The last one is the resource itself.")
        List<Step> steps) {
    /** One deletion. The endpoint {@code <kind>s.delete} performs it. */
    @Schema.Ref("DeletionStep")
    record Step(
            @Doc("The resource type, such as route, attachment, volume, env, app, database or project.")
            String kind,

            @Schema.Id String id,
            String name,

            @Doc("What else the deletion affects; may be empty.")
            String note,

            @Doc("Whether this is a protected environment, which prevents the cascade.")
            boolean isProtected,

            @Doc("Whether only an admin may delete it.") @OmitEmpty
            boolean needsAdmin,

            @Doc("Whether vt created it as a temporary copy, which needs no confirmation.") @OmitEmpty
            boolean automatic,

            @Nullable Obstacle obstacle) {
        Step(String kind, String id, String name, String note) {
            this(kind, id, name, note, false, false, false, null);
        }
    }

    /** Why a resource prevents the cascade. */
    @Schema.Ref("DeletionObstacle")
    record Obstacle(
            String detail,
            @Doc("The command that removes the obstacle.") String hint) {}

    DeletionPlan {
        steps = List.copyOf(steps);
    }
}
