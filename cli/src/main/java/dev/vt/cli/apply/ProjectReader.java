package dev.vt.cli.apply;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliException;
import dev.vt.cli.http.ApiClient;
import dev.vt.cli.json.Doc;
import dev.vt.cli.json.JsonWriter;
import dev.vt.cli.network.EgressRule;
import dev.vt.kernel.Json;
import dev.vt.manifest.Manifest;
import dev.vt.manifest.PreviewManifest;
import dev.vt.manifest.ProjectFile;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the actual state of a project's resources. */
public final class ProjectReader {
    /** A project or an app. */
    public record Named(String id, String name, String description, String projectId) {}

    public record Env(String id, String name, boolean guarded, int logDays, boolean logRedaction) {}

    /** @param number 0 until secrets are set or confirmed */
    public record Secrets(int number, List<Key> keys) {
        static final Secrets NONE = new Secrets(0, List.of());

        public record Key(String name) {}

        public List<String> names() {
            return keys.stream().map(Key::name).toList();
        }
    }

    public record Policy(String id, String fromEnvId, String toEnvId, int port) {}

    /** @param desired null unless it was set */
    public record Scale(String processType, @Nullable Integer desired, int wanted) {}

    /** An image of a release. */
    public record Image(String imageRef, String imageDigest, List<Variant> resolvedDigests) {
        public record Variant(String arch, String digest) {}

        /** Returns the reference with the digest that the release pins. */
        public String pinned() {
            return imageRef.replaceFirst("@.*", "") + "@" + imageDigest;
        }

        boolean has(String digest) {
            return imageDigest.equals(digest)
                    || resolvedDigests.stream()
                            .anyMatch(variant -> variant.digest().equals(digest));
        }
    }

    /** @param processImages only of the processes that have their own */
    public record Release(String id, long number, Image image, Map<String, Image> processImages, Manifest manifest) {
        public List<Image> images() {
            return Stream.concat(Stream.of(image), processImages.values().stream())
                    .distinct()
                    .toList();
        }
    }

    private record EnvItem(String id, String name, String appId, int logDays, boolean logRedaction) {}

    private record ProcessItem(String releaseId) {}

    private record ReleaseItem(long number, Map<String, Image> processImages) {}

    private record EgressItem(String mode, String ipv4, List<EgressRule> rules) {}

    private record Comparison(List<String> same) {}

    private record Ipv4Item(boolean enabled) {}

    private final Session session;

    public ProjectReader(Session session) {
        this.session = session;
    }

    /** Returns the API path of a resource of the org, such as {@code path("envs", id)}. */
    public String path(String collection, String id) {
        return session.target().orgPath() + "/" + collection + "/" + id;
    }

    Optional<Named> project(String name) {
        return list(ApiClient.path(session.target().orgPath() + "/projects", "name", name), "projects", Named.class)
                .stream()
                .findFirst();
    }

    /** Leaves out the apps of managed databases. */
    public List<Named> apps(String projectId) {
        List<Named> all = allApps(projectId);
        List<String> managed = databaseApps(projectId, all);
        return all.stream().filter(app -> !managed.contains(app.name())).toList();
    }

    /** Returns the databases of the org, because an environment can attach one of another project. */
    public List<DatabaseItem> databases() {
        try {
            return list(session.target().orgPath() + "/databases", "databases", DatabaseItem.class).stream()
                    .filter(database -> !database.isTemporary())
                    .toList();
        } catch (CliException e) {
            // Older servers have no databases.
            if (e.error().code().equals("not_found")) {
                return List.of();
            }
            throw e;
        }
    }

    DatabaseItem database(String id) {
        return get(path("databases", id), "a database", DatabaseItem.class);
    }

    public Image imageOf(String instanceId) {
        String release = get(path("instances", instanceId), "an instance", ProcessItem.class)
                .releaseId();
        return get(path("releases", release), "a release", Image.class);
    }

    /** Asks only if an app may be one, because older servers have no databases. */
    private List<String> databaseApps(String projectId, List<Named> apps) {
        record Database(String serverApp) {}
        if (apps.stream().noneMatch(app -> app.name().startsWith("pg-"))) {
            return List.of();
        }
        return list(
                        ApiClient.path(session.target().orgPath() + "/databases", "project_id", projectId),
                        "databases",
                        Database.class)
                .stream()
                .map(Database::serverApp)
                .toList();
    }

    private List<Named> allApps(String projectId) {
        return list(ApiClient.path(session.target().orgPath() + "/apps", "project_id", projectId), "apps", Named.class);
    }

    /** Leaves out previews and their template, which only {@code vt preview} manages. */
    public List<Env> envs(String appId) {
        List<Env> all = allEnvs(appId);
        List<String> previews = all.stream().anyMatch(env -> env.name().equals(PreviewManifest.TEMPLATE))
                ? previewEnvIds(appId)
                : List.of();
        return all.stream().filter(env -> !previews.contains(env.id())).toList();
    }

    private List<String> previewEnvIds(String appId) {
        record InEnv(String envId) {}
        try {
            InEnv policy = session.api()
                    .get(path("apps", appId) + "/preview-policy", "reading the preview policy")
                    .as(InEnv.class);
            return Stream.concat(
                            Stream.of(policy),
                            list(path("apps", appId) + "/previews", "previews", InEnv.class).stream())
                    .map(InEnv::envId)
                    .toList();
        } catch (CliException e) {
            if (e.error().code().equals("not_found")) {
                return List.of();
            }
            throw e;
        }
    }

    private List<Env> allEnvs(String appId) {
        return session.api().list(path("apps", appId) + "/envs", "listing environments").stream()
                .map(item -> {
                    EnvItem env = item.as(EnvItem.class);
                    return new Env(env.id(), env.name(), item.flag("protected"), env.logDays(), env.logRedaction());
                })
                .toList();
    }

    /** @param reference {@code PROJECT/APP/ENV} */
    Optional<Env> env(String reference) {
        List<String> names = List.of(reference.split("/"));
        return project(names.get(0)).stream()
                .flatMap(project -> allApps(project.id()).stream())
                .filter(app -> app.name().equals(names.get(1)))
                .flatMap(app -> envs(app.id()).stream())
                .filter(env -> env.name().equals(names.get(2)))
                .findFirst();
    }

    /** Returns {@code PROJECT/APP/ENV}. */
    public String reference(String envId) {
        EnvItem env = get(path("envs", envId), "an environment", EnvItem.class);
        Named app = get(path("apps", env.appId()), "an app", Named.class);
        return get(path("projects", app.projectId()), "a project", Named.class).name() + "/" + app.name() + "/"
                + env.name();
    }

    public Secrets secrets(String envId) {
        return get(path("envs", envId) + "/secrets", "the names of secrets", Secrets.class);
    }

    /** Returns the names of the secrets that already have these values. */
    List<String> sameSecrets(String envId, Map<String, Object> values) {
        return session.api()
                .query(path("envs", envId) + "/secrets/preview", Map.of("values", values), "comparing secrets")
                .as(Comparison.class)
                .same();
    }

    /** Returns the names of the secrets that have the same value in both environments. */
    List<String> sameSecrets(String envId, String otherId) {
        String diff = ApiClient.path(path("envs", envId) + "/secrets/diff", "from_env_id", otherId);
        return get(diff, "the differences between secrets", Comparison.class).same();
    }

    DeployPreview preview(String envId, Map<String, String> release) {
        return session.api()
                .query(path("envs", envId) + "/plan", release, "planning a deploy")
                .as(DeployPreview.class);
    }

    /** Returns the policies that admit other environments to this one. */
    public List<Policy> policies(String envId) {
        return list(path("envs", envId) + "/network-policies", "network policies", Policy.class).stream()
                .filter(policy -> policy.toEnvId().equals(envId))
                .toList();
    }

    public ProjectFile.Egress egress(String envId) {
        EgressItem egress = get(path("envs", envId) + "/egress", "the egress rules", EgressItem.class);
        return new ProjectFile.Egress(
                egress.mode(),
                egress.rules().stream().map(EgressRule::text).toList(),
                !egress.ipv4().equals("off") || egress.mode().equals("none"));
    }

    public boolean hasIpv4(String envId) {
        return get(path("envs", envId) + "/ipv4", "the IPv4 address", Ipv4Item.class)
                .enabled();
    }

    public List<Scale> scales(String envId) {
        record Scales(List<Scale> processes) {}
        return get(path("envs", envId) + "/scale", "the scale", Scales.class).processes();
    }

    /** Omits the routes to standalone VMs, which are no part of a project. */
    public List<RouteItem> routes(String envId) {
        return list(path("envs", envId) + "/routes", "routes", RouteItem.class).stream()
                .filter(route -> route.target().vmId() == null)
                .toList();
    }

    /** Returns the releases that the processes of an environment should run, newest first. */
    public List<Release> releases(String envId) {
        return list(path("envs", envId) + "/processes", "processes", ProcessItem.class).stream()
                .map(ProcessItem::releaseId)
                .filter(id -> !id.isEmpty())
                .distinct()
                .map(this::release)
                .sorted(Comparator.comparingLong(Release::number).reversed())
                .toList();
    }

    private Release release(String id) {
        Doc item = session.api().get(path("releases", id), "reading release " + id);
        ReleaseItem release = item.as(ReleaseItem.class);
        Manifest manifest = Manifest.ofNormalized(Json.parse(JsonWriter.line(item.get("manifest"))));
        return new Release(id, release.number(), item.as(Image.class), release.processImages(), manifest);
    }

    private <R extends Record> R get(String path, String what, Class<R> type) {
        return session.api().get(path, "reading " + what).as(type);
    }

    private <R extends Record> List<R> list(String path, String what, Class<R> type) {
        return session.api().list(path, "listing " + what).stream()
                .map(item -> item.as(type))
                .toList();
    }
}
