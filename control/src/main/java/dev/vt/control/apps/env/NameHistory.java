package dev.vt.control.apps.env;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/** Looks up the former names of environments, which guests, secrets and manifests still contain after a rename. */
public final class NameHistory {
    /** Bounds the size of node plans. */
    private static final int MAX_FORMER_LABELS = 32;

    private record Naming(String id, String name, long eventId) {}

    private NameHistory() {}

    /** Returns each {@code <env>.<app>.<org>} that an environment had before its current one, newest first, by its id. */
    public static Map<String, List<String>> formerLabels(Handle handle, List<Env> envs) {
        List<String> ids = envs.stream().flatMap(env -> parts(env).stream()).toList();
        Map<String, List<Naming>> namings = handle.createQuery(
                        "SELECT id, name, last_event_id FROM name_history WHERE id = ANY(:ids)")
                .bindArray("ids", String.class, ids)
                .map((row, context) -> new Naming(row.getString(1), row.getString(2), row.getLong(3)))
                .collect(Collectors.groupingBy(Naming::id));
        return envs.stream().collect(Collectors.toMap(Env::id, env -> replay(parts(env), namings)));
    }

    /** Returns all names that an org, app or environment has had, starting with the current one. */
    public static List<String> names(Handle handle, String id) {
        return handle.select(
                        "SELECT name FROM name_history WHERE id = ? GROUP BY name ORDER BY max(last_event_id) DESC", id)
                .mapTo(String.class)
                .list();
    }

    /** Returns the environment with the name that it had at a time. */
    public static Env asOf(Handle handle, Env env, Instant time) {
        return handle.select(
                        "SELECT name FROM name_history WHERE id = ? AND named_at <= ? ORDER BY last_event_id DESC LIMIT 1",
                        env.id(),
                        time.atOffset(ZoneOffset.UTC))
                .mapTo(String.class)
                .findOne()
                .map(name -> new Env(env.row(), name, env.guarded(), env.logDays(), env.logRedaction()))
                .orElse(env);
    }

    private static List<String> parts(Env env) {
        return List.of(
                env.id(),
                requireNonNull(env.row().appId()),
                requireNonNull(env.row().orgId()));
    }

    private static List<String> replay(List<String> parts, Map<String, List<Naming>> namings) {
        List<Naming> inOrder = parts.stream()
                .flatMap(id -> namings.getOrDefault(id, List.of()).stream())
                .sorted(Comparator.comparingLong(Naming::eventId))
                .toList();
        Map<String, String> names = new HashMap<>();
        List<String> labels = new ArrayList<>();
        for (Naming naming : inOrder) {
            names.put(naming.id(), naming.name());
            if (names.size() == parts.size()) {
                labels.add(parts.stream().map(names::get).collect(Collectors.joining(".")));
            }
        }
        return labels.reversed().stream()
                .distinct()
                .skip(1)
                .limit(MAX_FORMER_LABELS)
                .toList();
    }
}
