package dev.vt.control.server.overview;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.overview.Subject;
import org.jspecify.annotations.Nullable;

/** A {@link Subject} in the API, with the names of its parents. */
@Ref("OverviewTarget")
record Target(
        Subject.Kind kind,
        @Nullable String id,

        @Doc("APP/ENV for an environment; empty for the cluster.")
        String name,

        @Doc("The name of its org. Absent for the resources of the cluster.") @Nullable
        String org,

        @Doc("Only for an environment: the name of its project.") @Nullable
        String project,

        @Doc("Only for an environment: the name of its app.") @Nullable
        String app,

        @Doc("Only for an environment: its own name.") @Nullable
        String env) {
    /** Appends the flags that select this target, if the text is a command. */
    String withFlags(String text) {
        if (org == null || !text.startsWith("vt ")) {
            return text;
        }
        return text + " --org " + org
                + (env == null ? "" : " --project " + project + " --app " + app + " --env " + env);
    }
}
