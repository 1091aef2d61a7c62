package dev.vt.cli.apply;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.vt.cli.apply.ProjectPlan.Phase;
import dev.vt.cli.apply.Step.Change;
import dev.vt.cli.image.LayoutImages;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Outcome;
import dev.vt.cli.postgres.DatabaseTransfer;
import dev.vt.cli.rollout.FollowOptions;
import dev.vt.cli.rollout.Waiter;
import dev.vt.manifest.ProjectFile;
import dev.vt.manifest.Sizes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Plans databases, their first data and their attachments. Each step waits for its result, because no app may reach a database before it is
 * filled. It never deletes a database.
 */
final class DatabasePlanner implements ResourcePlanner {
    private final FollowOptions options;

    /** By name; a step adds the database that it creates. */
    private final Map<String, String> ids = new HashMap<>();

    DatabasePlanner(FollowOptions options) {
        this.options = options;
    }

    @Override
    public void plan(ProjectState state, ProjectPlan plan) {
        state.databases.forEach((name, database) -> {
            ids.put(name, database.id());
            if (plan.prunes()
                    && state.isInProject(database)
                    && !state.file.databases().containsKey(name)) {
                plan.warn("database " + name + " is not in the file; to delete it, run: vt postgres delete " + name);
            }
        });
        for (DeclaredDatabase wanted : state.declaredDatabases) {
            DatabaseItem actual = state.databases.get(wanted.name());
            if (actual == null) {
                plan.cost.exclude("database " + wanted.name());
                add(plan, Change.create("database", wanted.name(), ""), () -> create(state, wanted));
            } else {
                resize(state, plan, wanted.settings(), actual);
                configure(state, plan, wanted.settings(), actual);
                standby(state, plan, wanted.settings(), actual);
            }
            Path dump = state.pendingDumps.get(wanted.name());
            if (dump != null) {
                add(
                        plan,
                        Change.create("database_data", wanted.name(), "from " + dump.getFileName()),
                        () -> fill(state, wanted.name(), dump));
            }
        }
        for (DeclaredEnv env : state.declared) {
            env.databases().forEach((secret, name) -> attach(state, plan, env, secret, name));
            detachUndeclared(state, plan, env);
        }
    }

    private void create(ProjectState state, DeclaredDatabase database) throws IOException, InterruptedException {
        ProjectFile.Database wanted = database.settings();
        Map<String, @Nullable Object> body = new TreeMap<>();
        body.put("project_id", state.id(""));
        body.put("name", database.name());
        body.put("image", wanted.image());
        body.put("region", wanted.region());
        body.put("memory_bytes", wanted.memoryBytes());
        body.put("disk_bytes", wanted.diskBytes());
        body.put("standby", wanted.standby());
        body.put("allow_create_database", wanted.allowCreateDatabase());
        body.put("settings", wanted.settings().isEmpty() ? null : wanted.settings());
        body.values().removeIf(Objects::isNull);
        if (database.image() instanceof LayoutImages.Image local) {
            LayoutImages.push(state.session, local);
            body.put("image", LayoutImages.reference(state.session, local));
        }
        Doc created = state.send("POST", state.session.target().orgPath() + "/databases", body);
        ids.put(database.name(), ProjectState.resourceId(created));
        awaitReady(state, database.name());
        requireSettings(state, database.name());
    }

    private void resize(ProjectState state, ProjectPlan plan, ProjectFile.Database wanted, DatabaseItem actual) {
        Map<String, Long> body = new TreeMap<>();
        List<String> summary = new ArrayList<>();
        if (wanted.memoryBytes() instanceof Long memory && memory != actual.memoryBytes()) {
            body.put("memory_bytes", memory);
            summary.add("memory " + Sizes.text(actual.memoryBytes()) + " -> " + Sizes.text(memory));
        }
        if (wanted.diskBytes() instanceof Long disk && disk > actual.diskBytes()) {
            body.put("disk_bytes", disk);
            summary.add("disk " + Sizes.text(actual.diskBytes()) + " -> " + Sizes.text(disk));
        }
        if (!body.isEmpty()) {
            plan.cost.exclude("the size of database " + actual.name());
            update(plan, actual, summary, () -> change(state, actual.name(), "POST", "/resize", body));
        }
    }

    private void configure(ProjectState state, ProjectPlan plan, ProjectFile.Database wanted, DatabaseItem actual) {
        Map<String, String> changed = new TreeMap<>(wanted.settings());
        changed.entrySet()
                .removeIf(each -> each.getValue().equals(actual.settings().getOrDefault(each.getKey(), "")));
        List<String> summary = new ArrayList<>();
        changed.forEach((name, value) -> summary.add(name + " " + (value.isEmpty() ? "default" : value)));
        boolean allow = requireNonNullElse(wanted.allowCreateDatabase(), actual.allowCreateDatabase());
        if (allow != actual.allowCreateDatabase()) {
            summary.add("allow_create_database " + allow);
        }
        if (!summary.isEmpty()) {
            update(plan, actual, summary, () -> {
                change(
                        state,
                        actual.name(),
                        "PATCH",
                        "/settings",
                        Map.of("settings", changed, "allow_create_database", allow));
                requireSettings(state, actual.name());
            });
        }
    }

    private void requireSettings(ProjectState state, String name) {
        String error = state.reader.database(id(name)).settingsError();
        ProjectApply.require(
                "a setting of database " + name,
                new Waiter.Result(error.isEmpty() ? Outcome.SUCCEEDED : Outcome.FAILED, List.of(error)));
    }

    private void standby(ProjectState state, ProjectPlan plan, ProjectFile.Database wanted, DatabaseItem actual) {
        boolean standby = requireNonNullElse(wanted.standby(), actual.hasStandby());
        if (standby != actual.hasStandby()) {
            plan.cost.exclude("the standby of database " + actual.name());
            update(
                    plan,
                    actual,
                    List.of(standby ? "add a standby" : "remove the standby"),
                    () -> change(
                            state, actual.name(), standby ? "PUT" : "DELETE", "/standby", standby ? Map.of() : null));
        }
    }

    /** The import that an earlier run has started may succeed during the wait. */
    private void fill(ProjectState state, String name, Path dump) throws IOException, InterruptedException {
        awaitReady(state, name);
        DatabaseTransfer transfer = transfer(state, name);
        if (!transfer.isEmpty()) {
            state.session.note("database " + name + " already has data, and is left as it is");
            return;
        }
        state.send("POST", path(state, name) + "/import", Map.of("upload", transfer.upload(dump)));
        ProjectApply.require("the import into database " + name, transfer.awaitImport(options));
    }

    private void attach(ProjectState state, ProjectPlan plan, DeclaredEnv env, String secret, String name) {
        DatabaseItem actual = state.databases.get(name);
        if (actual == null && !state.file.databases().containsKey(name)) {
            throw ProjectSource.invalid(
                    env.reference() + " attaches the database " + name + ", which is neither declared nor in the org",
                    "correct the name, or add [databases." + name + "]");
        }
        Optional<String> variable = actual == null
                ? Optional.empty()
                : state.findEnv(env.reference()).flatMap(actual::variable);
        boolean isSet = state.actual(env).secrets().names().contains(secret);
        if (isSet && variable.equals(Optional.of(secret))) {
            return;
        }
        // After a restore, a stale file must not silently switch the app back to the old database.
        Change change = new Change(
                isSet ? "update" : "create",
                "attachment",
                name + " -> " + env.reference(),
                (isSet ? "replaces " : "as ") + secret,
                isSet);
        plan.add(Phase.DATABASES, state.existing(env), new Step(change, () -> {
            String attachment = "/attachments/" + state.id(env.reference());
            change(state, name, "PUT", attachment, Map.of("variable", secret, "replace", isSet));
        }));
    }

    private void detachUndeclared(ProjectState state, ProjectPlan plan, DeclaredEnv env) {
        if (env.settings().databases() == null) {
            return;
        }
        String envId = state.findEnv(env.reference()).orElse("");
        state.databases.forEach((name, database) -> {
            if (database.variable(envId)
                    .filter(secret -> !env.databases().containsKey(secret))
                    .isPresent()) {
                plan.addUndeclared(
                        Phase.CLEANUP,
                        new Step(
                                Change.delete("attachment", name + " -> " + env.reference(), ""),
                                () -> state.send("DELETE", path(state, name) + "/attachments/" + envId, null)));
            }
        });
    }

    private void change(ProjectState state, String name, String method, String suffix, @Nullable Map<String, ?> body) {
        state.send(method, path(state, name) + suffix, body);
        awaitReady(state, name);
    }

    private void awaitReady(ProjectState state, String name) {
        ProjectApply.require(
                "the change of database " + name, transfer(state, name).awaitReady(options));
    }

    private DatabaseTransfer transfer(ProjectState state, String name) {
        return new DatabaseTransfer(state.session, id(name), "vt apply");
    }

    private String path(ProjectState state, String name) {
        return state.reader.path("databases", id(name));
    }

    private String id(String name) {
        return requireNonNull(ids.get(name));
    }

    private static void update(ProjectPlan plan, DatabaseItem database, List<String> summary, Step.Action action) {
        plan.requireConfirmation();
        add(plan, Change.update("database", database.name(), String.join(", ", summary)), action);
    }

    private static void add(ProjectPlan plan, Change change, Step.Action action) {
        plan.add(Phase.DATABASES, Optional.empty(), new Step(change, action));
    }
}
