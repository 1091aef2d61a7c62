package dev.vt.cli.apply;

import dev.vt.cli.apply.ProjectPlan.Phase;
import dev.vt.cli.apply.ProjectReader.Env;
import dev.vt.cli.apply.ProjectReader.Named;
import dev.vt.cli.apply.Step.Change;
import dev.vt.cli.cascade.DeletePlan;
import dev.vt.manifest.ProjectFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Plans the project, its apps and their environments. */
final class StructurePlanner implements ResourcePlanner {
    @Override
    public void plan(ProjectState state, ProjectPlan plan) {
        project(state, plan);
        state.file.apps().forEach((name, app) -> app(state, plan, name, app));
        state.declared.forEach(env -> env(state, plan, env));
        state.undeclared().forEach(resource -> undeclared(state, plan, resource));
    }

    private static void project(ProjectState state, ProjectPlan plan) {
        String name = state.projectName();
        String description = state.file.project().description();
        if (state.project.isPresent()) {
            describe(state, plan, "project", state.project.get(), description);
            return;
        }
        Map<String, String> body = Map.of("name", name, "description", Objects.requireNonNullElse(description, ""));
        add(
                plan,
                Change.create("project", name, ""),
                () -> state.created(
                        "", state.send("POST", state.session.target().orgPath() + "/projects", body)));
    }

    private static void app(ProjectState state, ProjectPlan plan, String name, ProjectFile.App app) {
        Named existing = state.apps.get(name);
        if (existing != null) {
            describe(state, plan, "app", existing, app.description());
            return;
        }
        add(plan, Change.create("app", name, ""), () -> {
            Map<String, String> body = Map.of(
                    "project_id", state.id(""),
                    "name", name,
                    "description", Objects.requireNonNullElse(app.description(), ""));
            state.created(name, state.send("POST", state.session.target().orgPath() + "/apps", body));
        });
    }

    private static void describe(
            ProjectState state, ProjectPlan plan, String kind, Named existing, @Nullable String description) {
        if (description != null && !description.equals(existing.description())) {
            add(
                    plan,
                    Change.update(kind, existing.name(), "description"),
                    () -> state.send(
                            "PATCH", state.reader.path(kind + "s", existing.id()), Map.of("description", description)));
        }
    }

    private static void env(ProjectState state, ProjectPlan plan, DeclaredEnv env) {
        Optional<Env> existing = state.existing(env);
        Map<String, Object> patch = new LinkedHashMap<>();
        List<String> summary = new ArrayList<>();
        record Setting(String key, @Nullable Object wanted, Optional<?> actual) {}
        for (Setting setting : List.of(
                new Setting("protected", env.settings().guarded(), existing.map(Env::guarded)),
                new Setting("log_days", env.settings().logDays(), existing.map(Env::logDays)),
                new Setting("log_redaction", env.settings().logRedaction(), existing.map(Env::logRedaction)))) {
            Object wanted = setting.wanted();
            if (wanted != null && !setting.actual().equals(Optional.of(wanted))) {
                patch.put(setting.key(), wanted);
                summary.add(setting.key() + " "
                        + setting.actual().map(old -> old + " -> ").orElse("") + wanted);
            }
        }
        if (existing.isPresent() && patch.isEmpty()) {
            return;
        }
        Change change = new Change(
                existing.isPresent() ? "update" : "create", "env", env.reference(), String.join(", ", summary), false);
        plan.add(Phase.STRUCTURE, existing, new Step(change, () -> {
            if (existing.isEmpty()) {
                String envs = state.reader.path("apps", state.id(env.app())) + "/envs";
                state.created(env.reference(), state.send("POST", envs, Map.of("name", env.name())));
            }
            if (!patch.isEmpty()) {
                state.send("PATCH", state.envPath(env), patch);
            }
        }));
    }

    private static void undeclared(ProjectState state, ProjectPlan plan, ProjectState.Undeclared resource) {
        Optional<DeletePlan> cascade = state.cascade(resource);
        cascade.flatMap(DeletePlan::refusal).ifPresent(plan::refuse);
        if (plan.prunes()) {
            plan.cost.exclude("the deletion of " + resource.name());
        }
        List<Change> contents = cascade.stream()
                .flatMap(found -> found.steps().stream())
                .filter(step -> !step.id().equals(resource.id()))
                .map(step -> Change.delete(step.kind(), step.name(), step.note()))
                .toList();
        plan.addUndeclared(
                Phase.CASCADES,
                new Step(
                        Change.delete(resource.kind(), resource.name(), ""),
                        contents,
                        () -> state.send(
                                "POST",
                                state.reader.path(resource.kind() + "s", resource.id()) + "/deletion",
                                cascade.orElseThrow().confirmation())));
    }

    private static void add(ProjectPlan plan, Change change, Step.Action action) {
        plan.add(Phase.STRUCTURE, Optional.empty(), new Step(change, action));
    }
}
