package dev.vt.cli.grant;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import java.util.regex.Pattern;

/** Resolves the resource that a role is granted on. */
public final class GrantTarget {
    public static final String FORMS = "org, project/PROJECT, app/PROJECT/APP, env/PROJECT/APP/ENV, site/SITE or an ID";

    private static final Pattern PATH = Pattern.compile("org|(project|site)/[^/]+|app(/[^/]+){2}|env(/[^/]+){3}");

    private record Identified(String id) {}

    private GrantTarget() {}

    /** Returns the ID of a resource in the target's org that is written in one of the {@link #FORMS}. */
    public static String resolve(Session session, String text) {
        if (Target.isId(text)) {
            return text;
        }
        if (!PATH.matcher(text).matches()) {
            throw new CliException(
                    CliError.usage("invalid_argument", "'" + text + "' does not name a resource", "use " + FORMS));
        }
        String[] parts = text.split("/", -1);
        if (parts.length == 1) {
            return session.target().org().as(Identified.class).id();
        }
        if (parts[0].equals("site")) {
            return find(session, "site", parts[1], "/sites");
        }
        String id = find(session, "project", parts[1], "/projects");
        if (parts.length > 2) {
            id = find(session, "app", parts[2], "/apps?project_id=" + id);
        }
        return parts.length > 3 ? find(session, "env", parts[3], "/apps/" + id + "/envs") : id;
    }

    private static String find(Session session, String kind, String name, String collection) {
        return Target.lookUp(session.api(), kind, name, session.target().orgPath() + collection)
                .as(Identified.class)
                .id();
    }
}
