package dev.vt.cli.apply;

import dev.vt.cli.apply.ProjectReader.Env;
import dev.vt.cli.apply.ProjectReader.Named;
import dev.vt.cli.cascade.DeletePlan;
import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.postgres.DatabaseTransfer;
import dev.vt.kernel.Digests;
import dev.vt.manifest.ProjectFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a project file declares, and everything that planners need to know about the cluster, which the constructor reads.
 * Steps use it to send requests, and record the ids of what they create, so that later steps find them.
 */
final class ProjectState {
    final Session session;
    final ProjectReader reader;
    final ProjectFile file;
    final List<DeclaredEnv> declared;
    final List<DeclaredDatabase> declaredDatabases;

    /** Those of the org, by name; read only if the file mentions databases. */
    final Map<String, DatabaseItem> databases = new LinkedHashMap<>();

    /** The dumps that remain to be imported, by database. */
    final Map<String, Path> pendingDumps = new HashMap<>();

    final Optional<Named> project;
    final Map<String, Named> apps = new LinkedHashMap<>();
    /** By {@code APP/ENV}. */
    final Map<String, Env> envs = new LinkedHashMap<>();

    /** By the name of an app, by a reference to an environment, and for the project by the empty string. */
    private final Map<String, String> ids = new HashMap<>();

    private final Map<String, ActualEnv> actual = new HashMap<>();

    /** By id; read only for {@code --prune}. */
    private final Map<String, DeletePlan> cascades = new HashMap<>();

    private int requests;

    ProjectState(Session session, ProjectSource source, boolean prune) throws IOException {
        this.session = session;
        this.reader = new ProjectReader(session);
        this.file = source.file();
        this.declared = source.envs();
        this.declaredDatabases = source.databases();
        this.project = reader.project(projectName());
        project.ifPresent(found -> {
            ids.put("", found.id());
            reader.apps(found.id()).forEach(app -> apps.put(app.name(), app));
        });
        apps.forEach((name, app) -> {
            ids.put(name, app.id());
            reader.envs(app.id()).forEach(env -> envs.put(name + "/" + env.name(), env));
        });
        envs.forEach((reference, env) -> ids.put(reference, env.id()));
        for (DeclaredEnv env : declared) {
            env.settings().networkPolicies().forEach(policy -> lookUp(policy.from()));
            env.sharedSecrets().keySet().forEach(this::lookUp);
            existing(env)
                    .ifPresent(found ->
                            actual.put(env.reference(), ActualEnv.read(reader, env, found.id(), this::findEnv)));
        }
        declared.forEach(env -> pendingArchives(env).values().forEach(ProjectSource::requireData));
        readDatabases();
        if (prune) {
            undeclared()
                    .forEach(each -> cascades.put(
                            each.id(), DeletePlan.read(session, reader.path(each.kind() + "s", each.id()))));
        }
    }

    private void readDatabases() {
        if (!declaredDatabases.isEmpty()
                || declared.stream().anyMatch(env -> env.settings().databases() != null)) {
            reader.databases().forEach(database -> databases.put(database.name(), database));
        }
        for (DeclaredDatabase wanted : declaredDatabases) {
            DatabaseItem found = databases.get(wanted.name());
            if (found != null && !isInProject(found)) {
                throw new CliException(CliError.of(
                        "conflict",
                        5,
                        "name_taken",
                        "another project of the org has a database " + found.name(),
                        "rename it in the project file"));
            }
            Path data = wanted.data();
            if (data != null && (found == null || (found.mayBeUnfilled() && mayBeEmpty(found)))) {
                ProjectSource.requireData(data);
                pendingDumps.put(wanted.name(), data);
            }
        }
    }

    private boolean mayBeEmpty(DatabaseItem database) {
        try {
            return !database.status().equals("ready")
                    || new DatabaseTransfer(session, database.id(), "vt plan").isEmpty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CliException(CliError.interrupted());
        }
    }

    boolean isInProject(DatabaseItem database) {
        return database.projectId().equals(ids.get(""));
    }

    /** Returns the archives to unpack, by volume. */
    Map<String, Path> pendingArchives(DeclaredEnv env) {
        return actual(env).release().isEmpty() ? env.volumeData() : Map.of();
    }

    /** An app that the file does not declare, or such an environment of a declared app. */
    record Undeclared(String kind, String name, String id) {}

    List<Undeclared> undeclared() {
        List<Undeclared> found = new ArrayList<>();
        apps.forEach((name, app) -> {
            if (!file.apps().containsKey(name)) {
                found.add(new Undeclared("app", name, app.id()));
            }
        });
        envs.forEach((reference, env) -> {
            ProjectFile.App app = file.apps().get(reference.substring(0, reference.indexOf('/')));
            if (app != null && !app.envs().containsKey(env.name())) {
                found.add(new Undeclared("env", reference, env.id()));
            }
        });
        return found;
    }

    Optional<DeletePlan> cascade(Undeclared resource) {
        return Optional.ofNullable(cascades.get(resource.id()));
    }

    ActualEnv actual(DeclaredEnv env) {
        return actual.getOrDefault(env.reference(), ActualEnv.ABSENT);
    }

    String projectName() {
        return file.project().name();
    }

    Optional<Env> existing(DeclaredEnv env) {
        return Optional.ofNullable(envs.get(env.reference()));
    }

    /** Returns the id of an environment, or empty if the plan creates it. */
    Optional<String> findEnv(String reference) {
        return Optional.ofNullable(ids.get(reference));
    }

    /** @throws CliException if the environment is outside the file and does not exist */
    private void lookUp(String reference) {
        if (!ids.containsKey(reference) && reference.indexOf('/') != reference.lastIndexOf('/')) {
            Env outside = reader.env(reference)
                    .orElseThrow(() -> new CliException(CliError.of(
                            "not_found",
                            4,
                            "not_found",
                            "the project file refers to the environment " + reference + ", which does not exist",
                            "create it first, or remove the reference")));
            ids.put(reference, outside.id());
        }
    }

    /** For a step that runs after the resource was created. */
    String id(String name) {
        return Objects.requireNonNull(ids.get(name), name);
    }

    String envPath(DeclaredEnv env) {
        return reader.path("envs", id(env.reference()));
    }

    void created(String name, Doc response) {
        ids.put(name, resourceId(response));
    }

    static String resourceId(Doc response) {
        return response.str("resource.id");
    }

    /** Sends a change, with an idempotency key that differs between the requests of one run. */
    Doc send(String method, String path, @Nullable Map<String, ?> body) {
        String request = method + " " + path + " " + requests++;
        String part =
                Digests.sha256Hex(request.getBytes(StandardCharsets.UTF_8)).substring(0, 16);
        return session.api().mutate(method, path, body, session.idempotencyKey(part), "applying the project file");
    }
}
