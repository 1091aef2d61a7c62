package dev.vt.cli.launch;

import dev.vt.cli.core.Session;
import dev.vt.cli.core.Target;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The project, app and environment of {@code vt launch}. Each is created unless it exists, so a launch can be repeated. */
record LaunchTarget(Session session, Doc project, Doc app, Doc env, boolean envIsNew) {
    private static final String DEFAULT_PROJECT = "default";
    private static final String DEFAULT_ENV = "prod";

    /** @param givenName the {@code --name} flag; an app that is already in use is adopted only under that name */
    static LaunchTarget create(Session session, @Nullable String givenName, String derivedName) {
        String org = session.target().orgPath();
        Doc project = project(session, org + "/projects");
        String name = Objects.requireNonNullElse(givenName, derivedName);
        Optional<Doc> existing = find(session, ApiClient.path(org + "/apps", "project_id", project.str("id")), name);
        if (givenName == null && existing.isPresent() && hasReleases(session, existing.get())) {
            throw new CliException(CliError.of(
                    "conflict",
                    5,
                    "name_taken",
                    "the app " + name + " already exists and has releases",
                    "add --name with another name, or add --name " + name + " to write a vt.toml for that app"));
        }
        Doc app = existing.orElseGet(
                () -> post(session, "app", org + "/apps", Map.of("name", name, "project_id", project.str("id"))));
        String envName = Objects.requireNonNullElse(session.target().flag("env"), DEFAULT_ENV);
        String envs = org + "/apps/" + app.str("id") + "/envs";
        Optional<Doc> env = find(session, envs, envName);
        return new LaunchTarget(
                session,
                project,
                app,
                env.orElseGet(() -> post(session, "env", envs, Map.of("name", envName, "protected", false))),
                env.isEmpty());
    }

    /**
     * Confirms that a new environment needs no secrets, so that its first deploy is not refused. An existing environment
     * is left as it is.
     *
     * @return whether the secrets gate is open
     */
    boolean confirmNoSecrets() {
        if (!envIsNew) {
            return hasSecrets();
        }
        Doc _ = session.api()
                .mutate(
                        "POST",
                        secretsPath() + "/confirm-none",
                        Map.of(),
                        session.idempotencyKey("secrets"),
                        "confirming that there are no secrets");
        return true;
    }

    /** Returns whether instances may be running in the environment. */
    boolean mayBeDeployed() {
        return !envIsNew && hasReleases(session, app);
    }

    /**
     * Stores the secrets, and returns whether it did.
     *
     * @param overwrite whether to do so in an environment that has some, which would restart its instances
     */
    boolean storeSecrets(Map<String, byte[]> values, boolean overwrite) {
        if (!overwrite && !envIsNew && hasSecrets()) {
            return false;
        }
        Map<String, Object> encoded = new LinkedHashMap<>();
        values.forEach((key, value) ->
                encoded.put(key, Map.of("base64", Base64.getEncoder().encodeToString(value))));
        Doc _ = session.api()
                .mutate(
                        "PATCH",
                        secretsPath(),
                        Map.of("set", encoded),
                        session.idempotencyKey("secrets"),
                        "storing the secrets");
        return true;
    }

    private boolean hasSecrets() {
        return session.api().get(secretsPath(), "reading the secrets gate").number("number") > 0;
    }

    private String secretsPath() {
        return session.target().orgPath() + "/envs/" + env.str("id") + "/secrets";
    }

    private static Doc project(Session session, String projects) {
        String flag = session.target().flag("project");
        boolean missing = flag == null
                ? !session.target().has("project") && list(session, projects).isEmpty()
                : !Target.isId(flag) && find(session, projects, flag).isEmpty();
        if (!missing) {
            return session.target().project();
        }
        String name = Objects.requireNonNullElse(flag, DEFAULT_PROJECT);
        Doc project = post(session, "project", projects, Map.of("name", name));
        session.note("created project " + name);
        return project;
    }

    private static boolean hasReleases(Session session, Doc app) {
        return !session.api()
                .get(session.target().orgPath() + "/apps/" + app.str("id") + "/releases?limit=1", "listing releases")
                .list("items")
                .isEmpty();
    }

    private static Optional<Doc> find(Session session, String collection, String nameOrId) {
        return list(session, collection).stream()
                .filter(item ->
                        item.str("name").equals(nameOrId) || item.str("id").equals(nameOrId))
                .findFirst();
    }

    private static List<Doc> list(Session session, String collection) {
        return session.api().list(collection, "looking for existing resources");
    }

    private static Doc post(Session session, String kind, String collection, Map<String, Object> body) {
        return session.api()
                .mutate(
                        "POST",
                        collection,
                        body,
                        session.idempotencyKey(kind),
                        "creating " + kind + " " + body.get("name"))
                .get("resource");
    }
}
