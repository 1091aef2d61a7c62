package dev.vt.control.apps.secret;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.apps.env.Env;
import dev.vt.control.apps.env.Envs;
import dev.vt.control.apps.env.Protection;
import dev.vt.control.crypto.masterkey.MasterKeyUnavailableException;
import dev.vt.control.crypto.masterkey.SealBrokenException;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Call;
import dev.vt.control.framework.http.Checks;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Handler;
import dev.vt.control.framework.http.OrgScope;
import dev.vt.control.framework.http.Refusals;
import dev.vt.control.framework.http.Reply;
import dev.vt.control.framework.http.RequestReader;
import dev.vt.control.framework.http.TokenBinding;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.control.framework.resource.Change;
import dev.vt.control.framework.resource.Draft;
import dev.vt.control.framework.resource.ListQuery;
import dev.vt.control.framework.resource.Mutations;
import dev.vt.control.framework.resource.ResourceReader;
import dev.vt.control.framework.resource.StateReader;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.audit.Audit;
import dev.vt.control.iam.auth.Permissions;
import dev.vt.control.iam.token.Tokens;
import dev.vt.kernel.ErrorCode;
import dev.vt.kernel.Json;
import dev.vt.kernel.Problem;
import dev.vt.kernel.ProblemException;
import dev.vt.manifest.secrets.SecretBundle;
import dev.vt.manifest.secrets.SecretBytes;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP endpoints of secrets. Their request bodies contain values, and are never logged or quoted. */
final class SecretHandlers {
    /** The request body of a rollback. */
    record Rollback(@Nullable Integer number) {}

    /** The request body of a copy. */
    record Copy(
            @Schema.Id("env") String fromEnvId,

            @Schema.Size(min = 1, max = SecretBundle.MAX_KEYS)
            List<String> keys) {}

    /** The response of an export. */
    record Exported(Map<String, Value> values) {
        record Value(String base64) {
            @Override
            public String toString() {
                return "Value[redacted]";
            }
        }
    }

    /** The empty request body of {@code confirm-none} and {@code export}. */
    record Empty() {}

    private static final Logger log = LoggerFactory.getLogger(SecretHandlers.class);
    private static final String PATH = "/v1/orgs/{org_id}/envs/{env_id}/secrets";

    /** Allows for 256 KiB of content, which grows by a third in base64, plus names and JSON syntax. */
    private static final int MAX_BODY = 512 << 10;

    private static final int MAX_GENERATED = 1024;

    private final Mutations mutations;
    private final SystemMutations system;
    private final Clock clock;
    private final StateReader state;
    private final Envs envs;
    private final Secrets secrets;
    private final SecretVault vault;
    private final SecretWriter writer;
    private final SecureRandom random;
    private final Function<String, List<String>> databaseLogins;

    private final Consumer<String> outcomes;

    SecretHandlers(
            Mutations mutations,
            SystemMutations system,
            Clock clock,
            StateReader state,
            Envs envs,
            Secrets secrets,
            SecretVault vault,
            SecretWriter writer,
            SecureRandom random,
            Function<String, List<String>> databaseLogins,
            Consumer<String> outcomes) {
        this.mutations = mutations;
        this.system = system;
        this.clock = clock;
        this.state = state;
        this.envs = envs;
        this.secrets = secrets;
        this.vault = vault;
        this.writer = writer;
        this.random = random;
        this.databaseLogins = databaseLogins;

        this.outcomes = outcomes;
    }

    List<Endpoint> endpoints() {
        Access read = Access.org("secrets:read-metadata");
        Access write = Access.org("secrets:write");
        return List.of(
                Endpoint.get("secrets.get", PATH, read, this::get),
                Endpoint.put("secrets.import", PATH, write, counted(this::replace))
                        .audited()
                        .withMaxBody(MAX_BODY),
                Endpoint.patch("secrets.set", PATH, write, counted(this::patch))
                        .audited()
                        .withMaxBody(MAX_BODY),
                Endpoint.list("secrets.versions", PATH + "/versions", read, Set.of(), this::versions),
                Endpoint.get("secrets.diff", PATH + "/diff", read, guarded(this::diff))
                        .withParameters(Set.of("from", "to", "from_env_id")),
                Endpoint.post("secrets.preview", PATH + "/preview", write, guarded(this::preview))
                        .withoutKey()
                        .withMaxBody(MAX_BODY),
                Endpoint.post("secrets.rotate", PATH + "/rotate", write, counted(this::rotate))
                        .audited(),
                Endpoint.post("secrets.copy", PATH + "/copy", write, counted(this::copy))
                        .audited(),
                Endpoint.post("secrets.export", PATH + "/export", write, guarded(this::export))
                        .withoutKey()
                        .ownersOnly()
                        .withStepUp()
                        .audited(),
                Endpoint.post("secrets.rollback", PATH + "/rollback", write, counted(this::rollback))
                        .audited(),
                Endpoint.post("secrets.confirm_none", PATH + "/confirm-none", write, counted(this::confirmNone))
                        .audited());
    }

    /**
     * Turns a missing master key into an API error. Without the key, the server still serves everything except secrets.
     */
    private static Handler guarded(Handler handler) {
        return call -> {
            try {
                return handler.handle(call);
            } catch (MasterKeyUnavailableException e) {
                log.warn("cannot decrypt secrets reason=master_key_unavailable", e);
                throw new ProblemException(Problem.of(
                        ErrorCode.MASTER_KEY_UNAVAILABLE,
                        "this server does not have the master key that encrypts secrets"));
            }
        };
    }

    /** Wraps a handler that changes secrets, and counts its outcomes. */
    private Handler counted(Handler handler) {
        Handler guarded = guarded(handler);
        return call -> {
            boolean done = false;
            try {
                Reply reply = guarded.handle(call);
                done = reply instanceof Reply.Document document && document.status() < 400;
                return reply;
            } finally {
                outcomes.accept(done ? "ok" : "refused");
            }
        };
    }

    private Reply get(Call call) {
        return Reply.resource(json(call.org(), env(call)));
    }

    private Reply versions(Call call) {
        Env env = env(call);
        return state.read(handle -> ListQuery.of("secret_versions")
                .in(call.org())
                .equal("env_id", env.id())
                .page(call, handle, (row, context) -> SecretVersion.of(row).json()));
    }

    private Reply replace(Call call) {
        try (SecretBody body = SecretBody.parse(call.bodyBytes(), Set.of("values", "if_version"))) {
            new Checks()
                    .that(
                            !body.values().isEmpty(),
                            "/values",
                            "has no variables; use confirm-none to confirm that none are needed")
                    .that(
                            body.values().values().stream().noneMatch(Objects::isNull),
                            "/values",
                            "must not contain null")
                    .done();
            return write(call, "import", body.ifVersion(), old -> SecretEdit.replaced(body.values()));
        }
    }

    private Reply patch(Call call) {
        try (SecretBody body = SecretBody.parse(call.bodyBytes(), Set.of("set", "if_version"))) {
            new Checks()
                    .that(!body.values().isEmpty(), "/set", "has no variables")
                    .done();
            boolean unset = body.values().values().stream().allMatch(Objects::isNull);
            return write(
                    call, unset ? "unset" : "set", body.ifVersion(), old -> SecretEdit.patched(old, body.values()));
        }
    }

    /** A copy discloses the values to another environment, so it needs the permission to deploy to their source. */
    private Reply copy(Call call) {
        Copy body = RequestReader.read(call.bodyObject(), Copy.class);
        Env source = reachable(call, body.fromEnvId());
        Permissions.requireScope(call, "deploys:write", source.owner());
        Protection.requireAdmin(call, source, "copying its secrets");
        try (SecretBundle all = content(source)) {
            Map<String, SecretBytes> values = new TreeMap<>(all.values());
            values.keySet().retainAll(body.keys());
            if (!values.keySet().containsAll(body.keys())) {
                throw new ProblemException(Problem.of(
                                ErrorCode.INVALID_STATE, "environment " + source.name() + " lacks one of these secrets")
                        .withHint("vt secrets status --env " + source.id()));
            }
            return write(call, "set", null, old -> SecretEdit.patched(old, values));
        }
    }

    /** Returns an environment that the request names outside its path, which the gate has not checked. */
    private Env reachable(Call call, String envId) {
        Env env = envs.require(call.org(), envId);
        TokenBinding binding = call.caller().binding();
        if (binding != null && binding.place(env.owner()) != TokenBinding.Place.INSIDE) {
            throw Refusals.notFound();
        }
        return env;
    }

    /** Returns the values, for an owner who takes an app out of vt. The audit record is stored first. */
    private Reply export(Call call) {
        Env env = env(call);
        if (call.bodyBytes().length > 0) {
            call.body(Empty.class);
        }
        Tokens.requireRecentSignIn(state, call.caller(), clock.instant());
        if (system.run(call.caller().actor(), draft -> Audit.allowed(draft, call, "secrets.export", env.id()))
                instanceof SystemMutations.Outcome.Refused(Problem problem)) {
            throw new ProblemException(problem);
        }
        Map<String, Exported.Value> values = new TreeMap<>();
        try (SecretBundle bundle = content(env)) {
            bundle.values()
                    .forEach((name, value) -> values.put(
                            name, new Exported.Value(Base64.getEncoder().encodeToString(value.reveal()))));
        }
        return Reply.ok(RecordJson.write(new Exported(values)));
    }

    private Reply rotate(Call call) {
        Set<String> known = Set.of("key", "value", "generate", "show_once", "if_version");
        try (SecretBody body = SecretBody.parse(call.bodyBytes(), known);
                SecretBytes generated = generate(body)) {
            String key = Objects.requireNonNull(body.key());
            SecretBytes value = Objects.requireNonNullElse(body.value(), generated);
            return write(
                    call,
                    "set",
                    body.ifVersion(),
                    old -> {
                        if (!old.values().containsKey(key)) {
                            throw new ProblemException(
                                    Problem.of(ErrorCode.INVALID_STATE, "the environment has no such variable")
                                            .withHint("vt secrets set KEY"));
                        }
                        return SecretEdit.patched(old, Map.of(key, value));
                    },
                    body.showOnce() && body.generate() != null
                            ? new String(generated.reveal(), StandardCharsets.US_ASCII)
                            : null);
        }
    }

    /** Generates the requested number of random bytes as base64url text; empty if none were requested. */
    private SecretBytes generate(SecretBody body) {
        Integer size = body.generate();
        new Checks()
                .required("/key", body.key())
                .that((size == null) != (body.value() == null), "/value", "give exactly one of value and generate")
                .that(
                        size == null || (size >= 16 && size <= MAX_GENERATED),
                        "/generate",
                        "must be from 16 to " + MAX_GENERATED)
                .done();
        byte[] drawn = new byte[size == null ? 0 : size];
        random.nextBytes(drawn);
        SecretBytes text =
                SecretBytes.owning(Base64.getUrlEncoder().withoutPadding().encode(drawn));
        Arrays.fill(drawn, (byte) 0);
        return text;
    }

    private Reply rollback(Call call) {
        Rollback body = call.body(Rollback.class);
        new Checks()
                .between("/number", body.number() == null ? null : body.number().longValue(), 1, Integer.MAX_VALUE)
                .done();
        int number = Objects.requireNonNull(body.number());
        return mutations.run(
                call,
                draft -> {
                    Env env = writable(call);
                    SecretVersion wanted = secrets.version(env.id(), number).orElseThrow(Refusals::notFound);
                    if (wanted.shredded()) {
                        draft.refuse(Problem.of(
                                ErrorCode.INVALID_STATE, "the values of version " + number + " are shredded"));
                        return;
                    }
                    try (SecretBundle old = vault.openBundle(wanted);
                            SecretBundle bundle = withDatabaseLogins(draft, env, old)) {
                        boolean none = wanted.cause().equals(SecretDecider.CONFIRM_NONE);
                        if (none && bundle.keys().isEmpty()) {
                            attempt(
                                    draft,
                                    call,
                                    env,
                                    bundle,
                                    fingerprint -> new SecretCommand.ConfirmNone(fingerprint));
                        } else {
                            attempt(draft, call, env, bundle, written(none ? "set" : wanted.cause(), bundle));
                        }
                    }
                },
                reader(call));
    }

    /** Returns an earlier version with the current logins of attached databases, because earlier logins no longer work. */
    private SecretBundle withDatabaseLogins(Draft draft, Env env, SecretBundle old) {
        List<String> logins = databaseLogins.apply(env.id());
        try (SecretBundle current = logins.isEmpty() ? SecretBundle.empty() : content(env)) {
            Map<String, @Nullable SecretBytes> retained = new TreeMap<>();
            current.values().forEach((key, value) -> {
                if (logins.stream()
                        .anyMatch(login -> SecretEdit.contains(value, login)
                                && !SecretEdit.contains(old.values().get(key), login))) {
                    retained.put(key, value);
                    draft.change(new Change("same", "secret", null, key, "retained for an attached database", false));
                }
            });
            return SecretEdit.patched(old, retained);
        } catch (SealBrokenException | SecretVault.NoMaterialException e) {
            // A rollback must still be able to replace a damaged version.
            log.warn("database logins are rolled back because the current secrets are unreadable env={}", env.id(), e);
            return SecretEdit.patched(old, Map.of());
        }
    }

    private Reply confirmNone(Call call) {
        if (call.bodyBytes().length > 0) {
            call.body(Empty.class);
        }
        return mutations.run(
                call,
                draft -> {
                    try (SecretBundle none = SecretBundle.empty()) {
                        attempt(draft, call, writable(call), none, SecretCommand.ConfirmNone::new);
                    }
                },
                reader(call));
    }

    private Reply preview(Call call) {
        Env env = env(call);
        try (SecretBody body = SecretBody.parse(call.bodyBytes(), Set.of("values"));
                SecretBundle before = content(env);
                SecretBundle after = SecretEdit.replaced(body.values())) {
            SecretEdit.Comparison difference = SecretEdit.compare(before, after);
            boolean nothing = difference.different().isEmpty();
            return Reply.ok(json(
                    difference,
                    nothing ? List.of() : writer.restarts(env, after).processTypes()));
        }
    }

    private static ObjectNode json(SecretEdit.Comparison difference, List<String> restarts) {
        ObjectNode out = Json.object();
        strings(out, "added", difference.added());
        strings(out, "removed", difference.removed());
        strings(out, "changed", difference.changed());
        strings(out, "same", difference.same());
        strings(out, "restarts", restarts);
        return out;
    }

    /**
     * Compares two versions of the environment, or another environment's version with this one's. Returns names only.
     */
    private Reply diff(Call call) {
        Env env = env(call);
        Optional<Env> other = call.parameter("from_env_id").map(id -> envs.require(call.org(), id));
        int current = secrets.current(env.id()).map(SecretVersion::number).orElse(0);
        int to = (int) call.number("to", current, 0, Integer.MAX_VALUE);
        int otherwise = other.flatMap(found -> secrets.current(found.id()))
                .map(SecretVersion::number)
                .orElse(other.isPresent() ? 0 : Math.max(0, to - 1));
        int from = (int) call.number("from", otherwise, 0, Integer.MAX_VALUE);
        try (SecretBundle before = content(other.orElse(env), from);
                SecretBundle after = content(env, to)) {
            return Reply.ok(json(SecretEdit.compare(before, after), List.of()));
        }
    }

    /** Returns the content of one version; version 0 is empty. The caller closes the result. */
    private SecretBundle content(Env env, int number) {
        if (number == 0) {
            return SecretBundle.empty();
        }
        SecretVersion version = secrets.version(env.id(), number).orElseThrow(Refusals::notFound);
        if (version.shredded()) {
            throw new ProblemException(
                    Problem.of(ErrorCode.INVALID_STATE, "the values of version " + number + " are shredded"));
        }
        return vault.openBundle(version);
    }

    private Reply write(
            Call call, String cause, @Nullable Integer ifVersion, Function<SecretBundle, SecretBundle> edit) {
        return write(call, cause, ifVersion, edit, null);
    }

    /** @param showOnce a generated value to include in the response, or null */
    private Reply write(
            Call call,
            String cause,
            @Nullable Integer ifVersion,
            Function<SecretBundle, SecretBundle> edit,
            @Nullable String showOnce) {
        return mutations.run(
                call,
                draft -> {
                    Env env = writable(call);
                    int number =
                            secrets.current(env.id()).map(SecretVersion::number).orElse(0);
                    if (ifVersion != null && ifVersion != number) {
                        draft.refuse(Problem.of(
                                        ErrorCode.VERSION_CONFLICT,
                                        "the current version is " + number + ", not " + ifVersion)
                                .withDetails(Map.of("current_version", number)));
                        return;
                    }
                    try (SecretBundle before = content(env);
                            SecretBundle after = edit.apply(before)) {
                        attempt(draft, call, env, after, written(cause, after));
                    }
                    if (showOnce != null) {
                        draft.secret(showOnce);
                    }
                },
                reader(call));
    }

    private static Function<String, SecretCommand> written(String cause, SecretBundle bundle) {
        return fingerprint -> new SecretCommand.Write(cause, fingerprint, bundle.keys());
    }

    private void attempt(
            Draft draft, Call call, Env env, SecretBundle content, Function<String, SecretCommand> command) {
        writer.write(draft, env, content, command)
                .ifPresent(
                        bundleId -> Audit.allowed(draft, call, call.endpoint().operation(), bundleId));
    }

    /** Returns the current values, which are empty before the first version. The caller closes the result. */
    private SecretBundle content(Env env) {
        return secrets.current(env.id()).map(vault::openBundle).orElseGet(SecretBundle::empty);
    }

    private Env env(Call call) {
        return envs.require(call.org(), call.pathParameter("env_id"));
    }

    private Env writable(Call call) {
        Env env = env(call);
        Protection.requireAdmin(call, env, "changing secrets");
        return env;
    }

    private ResourceReader reader(Call call) {
        return id -> Optional.of(json(call.org(), env(call)));
    }

    private ObjectNode json(OrgScope org, Env env) {
        Optional<SecretBundleRow> bundle = secrets.bundle(env.id());
        Optional<SecretVersion> current = secrets.current(env.id());
        ObjectNode out = bundle.map(found -> found.row().json())
                .orElseGet(() -> Json.object()
                        .putNull("id")
                        .put("org_id", org.orgId())
                        .put("env_id", env.id())
                        .put("resource_version", 0));
        out.put("version_id", current.map(SecretVersion::id).orElse(null));
        out.put("number", current.map(SecretVersion::number).orElse(0));
        out.put("cause", current.map(SecretVersion::cause).orElse(null));
        out.put("data_fingerprint", current.map(SecretVersion::fingerprint).orElse(null));
        ArrayNode keys = out.putArray("keys");
        Map<String, Integer> sizes = current.map(this::sizes).orElse(Map.of());
        current.ifPresent(version -> version.keys()
                .forEach(name -> keys.addObject().put("name", name).put("size_bytes", sizes.get(name))));
        return out;
    }

    /** Returns an empty map if the master key is unavailable. Names can be listed without it. */
    private Map<String, Integer> sizes(SecretVersion version) {
        try (SecretBundle bundle = vault.openBundle(version)) {
            Map<String, Integer> sizes = new TreeMap<>();
            bundle.values().forEach((name, value) -> sizes.put(name, value.size()));
            return sizes;
        } catch (MasterKeyUnavailableException e) {
            log.warn("sizes of secrets are unknown reason=master_key_unavailable env={}", version.envId(), e);
            return Map.of();
        }
    }

    private static void strings(ObjectNode out, String name, List<String> values) {
        ArrayNode array = out.putArray(name);
        values.forEach(array::add);
    }
}
