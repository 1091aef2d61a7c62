package dev.vt.cli.compose;

import static java.util.Objects.requireNonNull;

import dev.vt.cli.core.Session;
import dev.vt.cli.error.CliError;
import dev.vt.cli.error.CliException;
import dev.vt.cli.json.Doc;
import dev.vt.cli.output.Text;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The secrets in which the files of a stack differ from an environment. None is ever removed, because a rollback may need it. */
public final class SecretChanges {
    public static final SecretChanges NONE = new SecretChanges(Map.of(), List.of(), List.of());

    private record Key(String name) {}

    private record Bundle(List<Key> keys) {}

    private record Comparison(List<String> changed) {}

    private final Map<String, byte[]> values;
    private final List<String> added;
    private final List<String> changed;

    private SecretChanges(Map<String, byte[]> values, List<String> added, List<String> changed) {
        this.values = values;
        this.added = added;
        this.changed = changed;
    }

    public static List<String> storedNames(Session session) {
        return session.api().get(path(session), "reading the names of the secrets").as(Bundle.class).keys().stream()
                .map(Key::name)
                .toList();
    }

    /** @throws CliException if a secret is neither stored nor about to be */
    public static SecretChanges of(Session session, ComposeStack stack) {
        if (stack.requiredSecrets().isEmpty()) {
            return NONE;
        }
        String env = session.target().env().as(Key.class).name();
        Map<String, byte[]> values = stack.secretValues(env);
        List<String> stored = storedNames(session);
        List<String> added = stack.requiredSecrets().stream()
                .filter(name -> !stored.contains(name))
                .sorted()
                .toList();
        List<String> missing =
                added.stream().filter(name -> !values.containsKey(name)).toList();
        if (!stack.storesSecretsIn(env)) {
            session.err()
                    .println(
                            "note: the secrets of the Compose files are not applied, because compose.secrets_for does not name "
                                    + env);
        }
        if (!missing.isEmpty()) {
            throw new CliException(CliError.of(
                    "conflict",
                    5,
                    "secrets_unconfirmed",
                    env + " lacks the secrets " + String.join(", ", missing),
                    "vt secrets set " + String.join(" ", missing) + " --env " + env));
        }
        return new SecretChanges(values, added, values.size() == added.size() ? List.of() : compare(session, values));
    }

    private static List<String> compare(Session session, Map<String, byte[]> values) {
        try {
            return session.api()
                    .query(
                            path(session) + "/preview",
                            Map.of("values", encode(values, values.keySet())),
                            "comparing secrets")
                    .as(Comparison.class)
                    .changed();
        } catch (CliException e) {
            if (e.error().exitCode() != 3) {
                throw e;
            }
            session.err()
                    .println("warning: changed secrets are not applied: "
                            + Text.safe(e.error().message()));
            return List.of();
        }
    }

    public boolean isEmpty() {
        return added.isEmpty() && changed.isEmpty();
    }

    /** Returns the plan with these changes before its own. */
    public Doc addTo(Doc plan) {
        List<@Nullable Object> changes = new ArrayList<>();
        added.forEach(name -> changes.add(change("create", name, "from the Compose files")));
        changed.forEach(name ->
                changes.add(change("update", name, "the Compose files have another value; its processes restart")));
        Map<String, Object> members = new LinkedHashMap<>(plan.members());
        if (members.get("changes") instanceof List<?> own) {
            changes.addAll(own);
        }
        members.put("changes", changes);
        return new Doc(members);
    }

    private static Map<String, Object> change(String op, String name, String summary) {
        return new TreeMap<>(
                Map.of("op", op, "kind", "secret", "name", name, "summary", summary, "destructive", false));
    }

    /** Precedes the plan, which is refused while a substituted secret is not set. */
    public Optional<Doc> storeAdded(Session session) {
        return store(session, added, "added-secrets");
    }

    /** Restarts processes, so it follows the confirmation. */
    public Optional<Doc> storeChanged(Session session) {
        return store(session, changed, "changed-secrets");
    }

    /** Returns the response; empty if there is nothing to store. */
    private Optional<Doc> store(Session session, List<String> names, String step) {
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(session.api()
                        .mutate(
                                "PATCH",
                                path(session),
                                Map.of("set", encode(values, names)),
                                session.idempotencyKey(step),
                                "storing the secrets"));
    }

    private static Map<String, Object> encode(Map<String, byte[]> values, Collection<String> names) {
        Map<String, Object> encoded = new TreeMap<>();
        names.forEach(name -> encoded.put(
                name, Map.of("base64", Base64.getEncoder().encodeToString(requireNonNull(values.get(name))))));
        return encoded;
    }

    private static String path(Session session) {
        return session.target().envPath() + "/secrets";
    }
}
