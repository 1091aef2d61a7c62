package dev.vt.control.iam.grant;

import dev.vt.control.framework.json.Schema.Doc;
import dev.vt.control.framework.json.Schema.Name;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Text;

/** A role on a resource. */
@Ref("RoleAssignment")
public record Assignment(
        @Doc("admin, developer, readonly or the name of a custom role.") @Name
        String role,

        @Doc("The id of the org, or of a project, app, environment or site.") @Text(min = 1, max = 64)
        String resource) {}
