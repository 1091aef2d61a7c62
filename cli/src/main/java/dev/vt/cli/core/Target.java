package dev.vt.cli.core;

import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The org, project, app and environment that a command acts on. Each comes from the first of: its flag, its
 * {@code VT_*} variable, the manifest in the working directory (app and project only), and the context. If none of them
 * names the org, project or environment and only one exists, that one is used. The app has no such default: a command in
 * the wrong directory must not act on it. Each name is resolved through the server at most once.
 */
public final class Target {
    private static final List<String> FIELDS = List.of("org", "project", "app", "env");

    private final Session session;
    private final Set<String> used = new HashSet<>();
    private final Map<String, Found> given = new TreeMap<>();
    private final Map<String, Doc> resolved = new TreeMap<>();
    private final Map<String, Map<String, String>> manifests = new TreeMap<>();

    private @Nullable String manifestFlag;

    /** @param repeat whether a later command finds this value only if it is given as a flag */
    private record Found(String value, String source, boolean repeat) {}

    private record Named(String id, String name) {}

    Target(Session session) {
        this.session = session;
    }

    /** Takes the app and project from the file of a {@code --manifest} flag. Call it before either is resolved. */
    public void useManifest(String file) {
        manifestFlag = file;
    }

    /** Changes the target to an environment of the org, for a command that acts on several. */
    public void select(String envId) {
        resolved.keySet().removeAll(List.of("project", "app"));
        resolved.put("env", session.api().get(orgPath() + "/envs/" + envId, "reading the environment"));
        parent("app");
        parent("project");
        for (String field : List.of("project", "app", "env")) {
            given.put(
                    field, new Found(Objects.requireNonNull(resolved.get(field)).str("name"), "--" + field, true));
        }
    }

    /** Returns the flags that another command needs to act on the parts of this target that were resolved. */
    Map<String, String> flags() {
        Map<String, String> flags = new LinkedHashMap<>();
        for (String field : FIELDS) {
            Doc doc = resolved.get(field);
            Found found = given.get(field);
            // A suggested command names the environment, which needs the app even if this command was given an ID.
            boolean derivedApp = field.equals("app") && found == null;
            if (doc != null && (derivedApp || found != null && found.repeat())) {
                flags.put(field, found == null ? doc.str("name") : found.value());
            }
        }
        if (manifestFlag != null) {
            flags.put("manifest", manifestFlag);
        }
        return flags;
    }

    /** Returns the fields whose flags were given and have had no effect so far. */
    public List<String> unusedFlags() {
        return FIELDS.stream()
                .filter(field -> session.globals().target(field) != null && !used.contains(field))
                .toList();
    }

    /** Returns the unresolved value of a field's flag, which the caller must apply. */
    public @Nullable String flag(String field) {
        used.add(field);
        return session.globals().target(field);
    }

    /**
     * Returns the ID that a field's flag selects, or an empty string without the flag. Only flags filter lists: a default
     * from a variable, the manifest or the context would hide resources.
     */
    public String filter(String field) {
        if (flag(field) == null) {
            return "";
        }
        Doc selected = switch (field) {
            case "org" -> org();
            case "project" -> project();
            case "app" -> app();
            default -> env();
        };
        return selected.as(Named.class).id();
    }

    /** Returns the query parameters for {@code --project}, {@code --app} and {@code --env}, as names and values. */
    public List<String> filterQuery() {
        return Stream.of("project", "app", "env")
                .filter(field -> flag(field) != null)
                .flatMap(field -> Stream.of(field + "_id", filter(field)))
                .toList();
    }

    /** Narrows the path of a list across orgs to the org, if one is named, and by {@link #filterQuery}. */
    public String filtered(String path) {
        return ApiClient.path(
                ApiClient.path(path, "org_id", has("org") ? orgId() : ""),
                filterQuery().toArray(String[]::new));
    }

    /**
     * Checks a resource that was found without the flags of these fields.
     *
     * @throws CliException if a flag names another parent than that of the resource
     */
    public void requireOwner(String resource, Owner owner, List<String> fields) {
        for (String field : fields) {
            String flag = session.globals().target(field);
            String id = owner.id(field);
            if (flag == null || id.isEmpty()) {
                continue;
            }
            // A token may be allowed to read a resource but not its parents.
            String name = flag.equals(id)
                    ? id
                    : OwnAccess.ifVisible(() -> nameOf(field, id)).orElse(null);
            if (name == null) {
                continue;
            }
            if (!name.equals(flag)) {
                throw new CliException(CliError.of(
                        "not_found",
                        4,
                        "not_found",
                        resource + " belongs to " + field + " " + name + ", not to " + flag,
                        "correct or remove --" + field));
            }
            used.add(field);
        }
    }

    private String nameOf(String field, String id) {
        Doc known = resolved.get(field);
        if (known == null || !known.as(Named.class).id().equals(id)) {
            String base = field.equals("org") ? "/v1" : orgPath();
            known = session.api().get(base + "/" + field + "s/" + id, "reading the " + field);
        }
        return known.as(Named.class).name();
    }

    /** Returns whether this command has resolved an org. */
    boolean hasOrg() {
        return resolved.containsKey("org");
    }

    public boolean has(String field) {
        return find(field) != null;
    }

    /** Returns the target as specified, without resolving it: {@code org=acme app=shop}. */
    public String given() {
        StringBuilder out = new StringBuilder();
        for (String field : FIELDS) {
            Found found = find(field);
            out.append(found == null ? "" : field + "=" + found.value() + " ");
        }
        return out.toString().strip();
    }

    /** Returns whether an environment is specified, either by ID or by name together with an app. */
    public boolean hasEnv() {
        Found env = find("env");
        return env != null && (isId(env.value()) || has("app"));
    }

    public static boolean isId(String text) {
        return text.matches("[a-z]{2,5}_[0-9a-hjkmnp-tv-z]{26}");
    }

    public Doc org() {
        return resolve("org", () -> "/v1/orgs", () -> "/v1/orgs");
    }

    public String orgPath() {
        return "/v1/orgs/" + orgId();
    }

    private String orgId() {
        return org().str("id");
    }

    public Doc project() {
        return resolve("project", () -> orgPath() + "/projects", () -> orgPath() + "/projects");
    }

    public Doc app() {
        return resolve(
                "app",
                () -> ApiClient.path(
                        orgPath() + "/apps",
                        "project_id",
                        has("project") ? project().str("id") : ""),
                () -> orgPath() + "/apps");
    }

    public String appId() {
        return app().str("id");
    }

    public String appPath() {
        return orgPath() + "/apps/" + appId();
    }

    public Doc env() {
        return resolve("env", () -> appPath() + "/envs", () -> orgPath() + "/envs");
    }

    public String envPath() {
        return orgPath() + "/envs/" + env().str("id");
    }

    /** {@code acme/web/shop@prod}, with as many parts as were resolved. */
    public String label() {
        StringBuilder out = new StringBuilder();
        for (String field : List.of("org", "project", "app")) {
            Doc doc = resolved.get(field);
            if (doc == null) {
                doc = parent(field);
            }
            if (doc != null) {
                out.append(out.isEmpty() ? "" : "/").append(doc.str("name"));
            }
        }
        Doc env = resolved.get("env");
        return env == null ? out.toString() : out + "@" + env.str("name");
    }

    /** Derives a field from a resolved child: the app of an environment specified by ID, or the project of an app. */
    private @Nullable Doc parent(String field) {
        Doc child = resolved.get(field.equals("app") ? "env" : "app");
        if (child == null && field.equals("project")) {
            child = resolved.get("env");
        }
        if (child == null || field.equals("org") || child.str(field + "_id").isEmpty()) {
            return null;
        }
        Doc doc = session.api().get(orgPath() + "/" + field + "s/" + child.str(field + "_id"), "reading the " + field);
        resolved.put(field, doc);
        return doc;
    }

    /** Fetches a resource by ID, or looks up its name in the collection. */
    private Doc resolve(String field, Supplier<String> collection, Supplier<String> items) {
        Doc known = resolved.get(field);
        if (known != null) {
            return known;
        }
        Found found = find(field);
        if (found == null) {
            Doc only = theOnly(field, session.api().list(collection.get(), "listing " + field + "s"));
            resolved.put(field, only);
            return only;
        }
        Doc doc = isId(found.value())
                ? session.api().get(items.get() + "/" + found.value(), "reading " + field + " " + found.value())
                : lookUp(session.api(), field, found.value(), collection.get());
        if (isId(found.value())) {
            requireOwner(field + " " + found.value(), doc.as(Owner.class), FIELDS.subList(0, FIELDS.indexOf(field)));
        }
        resolved.put(field, doc);
        used.add(field);
        if (session.globals().verbose) {
            session.err().println("target: " + field + "=" + found.value() + " from " + found.source());
        }
        return doc;
    }

    private Doc theOnly(String field, List<Doc> existing) {
        String kind = field.equals("env") ? "environment" : field;
        if (existing.size() == 1 && !field.equals("app")) {
            session.note("using " + existing.getFirst().str("name") + ", the only " + kind);
            return existing.getFirst();
        }
        if (existing.isEmpty()) {
            String create = switch (field) {
                case "org" -> "vt orgs create NAME";
                case "project" -> "vt projects create default";
                case "app" -> "vt launch";
                default -> "vt envs create prod";
            };
            throw new CliException(
                    CliError.usage("target_missing", "no " + kind + " specified, and none exists", create));
        }
        List<String> names = existing.stream()
                .map(item -> item.str("name"))
                .distinct()
                .sorted()
                .toList();
        throw new CliException(CliError.usage(
                "target_missing",
                "no " + kind + " specified; choose from " + Names.some(names),
                "add --" + field + " " + (names.size() == 1 ? Hints.quote(names.getFirst()) : "NAME") + ", or set VT_"
                        + field.toUpperCase(Locale.ROOT)));
    }

    /** Finds a resource by ID or name. The error for an ambiguous name lists the candidates. */
    public static Doc lookUp(ApiClient api, String kind, String nameOrId, String collection) {
        boolean isId = isId(nameOrId);
        List<Doc> items = api.list(
                isId ? collection : ApiClient.path(collection, "name", nameOrId), "finding " + kind + " " + nameOrId);
        return only(
                kind,
                nameOrId,
                items.stream()
                        .filter(item -> item.str(isId ? "id" : "name").equals(nameOrId))
                        .toList());
    }

    /** @throws CliException if there is none, or more than one */
    public static Doc only(String kind, String nameOrId, List<Doc> matching) {
        if (matching.isEmpty()) {

            throw new CliException(CliError.of(
                    "not_found",
                    4,
                    "not_found",
                    "there is no " + kind + " '" + nameOrId + "'",
                    "vt " + Names.command(kind) + " list"));
        }
        if (matching.size() > 1) {
            String ids = String.join(
                    ", ", matching.stream().map(item -> item.str("id")).toList());
            throw new CliException(CliError.usage(
                    "invalid_argument", kind + " '" + nameOrId + "' is ambiguous: " + ids, "use one of these IDs"));
        }
        return matching.getFirst();
    }

    private @Nullable Found find(String field) {
        Found known = given.get(field);
        if (known != null) {
            return known;
        }
        Found found = search(field);
        if (found != null) {
            given.put(field, found);
        }
        return found;
    }

    private @Nullable Found search(String field) {
        String flag = session.globals().target(field);
        if (flag != null) {
            return new Found(flag, "--" + field, true);
        }
        String variable = "VT_" + field.toUpperCase(Locale.ROOT);
        String fromEnvironment = session.shell().env().getOrDefault(variable, "");
        if (!fromEnvironment.isEmpty()) {
            return new Found(fromEnvironment, variable, false);
        }
        if (field.equals("app") || field.equals("project")) {
            String key = field.equals("app") ? "app.name" : "app.project";
            String file = manifestFlag;
            if (file != null && readManifest(file).get(key) instanceof String value) {
                return new Found(value, file, true);
            }
            if (readManifest("vt.toml").get(key) instanceof String value) {
                return new Found(value, "vt.toml", false);
            }
        }
        String fromContext = session.context().getOrDefault(field, "");
        return fromContext.isEmpty() ? null : new Found(fromContext, "context", false);
    }

    private Map<String, String> readManifest(String file) {
        return manifests.computeIfAbsent(
                file,
                name -> ManifestTarget.read(session.shell().workingDirectory().resolve(name)));
    }
}
