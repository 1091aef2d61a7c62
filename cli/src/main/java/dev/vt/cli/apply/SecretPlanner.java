package dev.vt.cli.apply;

import dev.vt.cli.apply.ProjectPlan.Phase;
import dev.vt.cli.apply.ProjectReader.Secrets;
import dev.vt.cli.apply.Step.Change;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.manifest.ManifestFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Plans secrets. The server compares and copies values; a plan contains only names. */
final class SecretPlanner implements ResourcePlanner {
    @Override
    public void plan(ProjectState state, ProjectPlan plan) {
        Map<String, Set<String>> changing = new HashMap<>();
        state.declared.forEach(env -> changing.put(env.reference(), values(state, plan, env)));
        for (DeclaredEnv env : state.declared) {
            Secrets actual = state.actual(env).secrets();
            Set<String> names = declaredNames(state, env);
            required(state, plan, env, names, actual);
            if (actual.number() == 0 && names.isEmpty()) {
                gate(state, plan, env);
            }
            if (env.settings().managesSecrets()) {
                undeclared(
                        state,
                        plan,
                        env,
                        actual.names().stream()
                                .filter(name -> !names.contains(name))
                                .toList());
            }
        }
        state.declared.forEach(env -> shared(state, plan, env, changing));
    }

    /** Includes the secrets that other environments copy from this one. */
    private static Set<String> declaredNames(ProjectState state, DeclaredEnv env) {
        Set<String> names =
                new TreeSet<>(Objects.requireNonNullElse(env.settings().secrets(), List.of()));
        names.addAll(env.secretValues().keySet());
        Optional.ofNullable(env.manifest())
                .flatMap(ManifestFile::stack)
                .ifPresent(stack -> names.addAll(stack.requiredSecrets()));
        names.addAll(env.databases().keySet());
        names.addAll(env.settings().sharedSecrets().keySet());
        for (DeclaredEnv other : state.declared) {
            other.settings().sharedSecrets().forEach((name, from) -> {
                if (from.equals(env.reference())) {
                    names.add(name);
                }
            });
        }
        return names;
    }

    /** Returns the names of the secrets that the secrets file changes. */
    private static Set<String> values(ProjectState state, ProjectPlan plan, DeclaredEnv env) {
        Map<String, Object> values = env.encodedSecrets();
        values.keySet().removeAll(state.actual(env).sameSecrets());
        if (!values.isEmpty()) {
            add(
                    state,
                    plan,
                    env,
                    "set " + String.join(", ", values.keySet()),
                    () -> state.send("PATCH", path(state, env), Map.of("set", values)));
        }
        return values.keySet();
    }

    /** The step fails unless the secrets were set meanwhile. It runs after the environment exists, so that they can be set. */
    private static void required(
            ProjectState state, ProjectPlan plan, DeclaredEnv env, Set<String> names, Secrets actual) {
        List<String> missing = names.stream()
                .filter(name -> !actual.names().contains(name)
                        && !env.secretValues().containsKey(name)
                        && !env.databases().containsKey(name)
                        && !env.settings().sharedSecrets().containsKey(name))
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        add(state, plan, env, "you must set " + String.join(", ", missing), () -> {
            if (!state.reader.secrets(state.id(env.reference())).names().containsAll(missing)) {
                throw unconfirmed(
                        env.reference() + " lacks the secrets " + String.join(", ", missing),
                        "vt secrets set " + String.join(" ", missing) + " " + env.flags(state.projectName()));
            }
        });
    }

    /** A deploy needs secrets, or the confirmation that there are none. */
    private static void gate(ProjectState state, ProjectPlan plan, DeclaredEnv env) {
        if (env.settings().managesSecrets()) {
            add(
                    state,
                    plan,
                    env,
                    "confirm that there are none",
                    () -> state.send("POST", path(state, env) + "/confirm-none", Map.of()));
        } else if (env.manifest() != null) {
            plan.refuse(unconfirmed(
                            "secrets for " + env.reference() + " are neither set nor declared; nothing was changed",
                            "in [apps." + env.app() + ".envs." + env.name()
                                    + "], add secrets = [\"NAME\"], or secrets = [] if it needs none")
                    .error());
        }
    }

    private static void shared(
            ProjectState state, ProjectPlan plan, DeclaredEnv env, Map<String, Set<String>> changing) {
        Set<String> same = state.actual(env).sameSecrets();
        env.sharedSecrets().forEach((from, names) -> {
            List<String> stale = names.stream()
                    .filter(name -> !same.contains(name)
                            || changing.getOrDefault(from, Set.of()).contains(name))
                    .toList();
            if (!stale.isEmpty()) {
                add(
                        state,
                        plan,
                        env,
                        "copy " + String.join(", ", stale) + " from " + from,
                        () -> state.send(
                                "POST",
                                path(state, env) + "/copy",
                                Map.of("from_env_id", state.id(from), "keys", stale)));
            }
        });
    }

    private static void undeclared(ProjectState state, ProjectPlan plan, DeclaredEnv env, List<String> names) {
        if (names.isEmpty()) {
            return;
        }
        Map<String, @Nullable Object> unset = new TreeMap<>();
        names.forEach(name -> unset.put(name, null));
        plan.addUndeclared(
                Phase.CLEANUP,
                new Step(
                        Change.delete("secrets", String.join(", ", names) + " of " + env.reference(), ""),
                        () -> state.send("PATCH", path(state, env), Map.of("set", unset))));
    }

    private static void add(ProjectState state, ProjectPlan plan, DeclaredEnv env, String summary, Step.Action action) {
        plan.add(
                Phase.PREREQUISITES,
                state.existing(env),
                new Step(Change.update("secrets", env.reference(), summary), action));
    }

    private static String path(ProjectState state, DeclaredEnv env) {
        return state.envPath(env) + "/secrets";
    }

    private static CliException unconfirmed(String message, String fix) {
        return new CliException(CliError.of("conflict", 5, "secrets_unconfirmed", message, fix));
    }
}
