package dev.vt.control.iam.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.Safeguards;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests every endpoint with every kind of caller. Each request has an unknown parameter, which is checked only after
 * authorization, so {@code unknown_field} means that the call is allowed and no handler ever runs.
 *
 * <p>The expected permissions are deliberately repeated here. Each endpoint's scope is a row of
 * {@code golden/access.txt}, and an endpoint without a row fails the test.
 */
class PermissionsMatrixTest {
    @RegisterExtension
    final TestServer server = new TestServer();

    private static final Path GOLDEN = Path.of("src/test/resources/golden/access.txt");

    private static final Set<String> READ = Set.of(
            "orgs:read",
            "projects:read",
            "apps:read",
            "envs:read",
            "releases:read",
            "previews:read",
            "routes:read",
            "volumes:read",
            "events:read",
            "logs:read",
            "sites:read",
            "secrets:read-metadata");
    private static final Set<String> DEVELOP = Set.of(
            "apps:write",
            "envs:write",
            "releases:write",
            "deploys:write",
            "previews:write",
            "rollbacks:write",
            "routes:write",
            "volumes:write",
            "secrets:write",
            "sites:write");
    private static final Set<String> ADMINISTER = Set.of(
            "exec:write", "sites:login", "projects:write", "ipv4:write", "audit:read", "sites:admin", "orgs:admin");
    private static final Set<String> OWNER_ONLY = Set.of("orgs.delete", "org_policy.set", "secrets.export");

    /** The resource types that are created from their golden event, with the prefixes of their ids. */
    private static final Map<String, String> ID_PREFIXES = Map.ofEntries(
            Map.entry("task", "task"),
            Map.entry("deploy_approval", "appr"),
            Map.entry("database", "pg"),
            Map.entry("preview", "prv"),
            Map.entry("volume", "vol"),
            Map.entry("attachment", "att"),
            Map.entry("snapshot", "snap"),
            Map.entry("backup", "bak"),
            Map.entry("restore", "rst"),
            Map.entry("volume_move", "mov"));

    /** Likewise, for the types that belong to the org itself. */
    private static final Map<String, String> ORG_ID_PREFIXES = Map.ofEntries(
            Map.entry("alert", "alrt"),
            Map.entry("group_mapping", "gmap"),
            Map.entry("alert_channel", "achn"),
            Map.entry("trust_rule", "trust"),
            Map.entry("site_host", "shost"),
            Map.entry("role", "role"),
            Map.entry("grant", "grt"),
            Map.entry("site", "site"),
            Map.entry("site_env", "senv"),
            Map.entry("site_backup", "sbak"),
            Map.entry("site_release", "srel"),
            Map.entry("site_domain", "sdom"),
            Map.entry("site_update_run", "supd"),
            Map.entry("job", "job"));

    private static final String ALLOWED = "allowed";
    private static final String UNAUTHENTICATED = "unauthorized";
    private static final String INVISIBLE = "not_found";
    private static final String SCOPE = "insufficient_scope";
    private static final String FORBIDDEN = "forbidden";

    @Test
    void everyEndpointHasARow() throws IOException {
        List<String> rows = new ArrayList<>();
        for (Endpoint endpoint : server.control().endpoints()) {
            rows.add(endpoint.operation() + "  " + endpoint.method() + " " + endpoint.path() + "  "
                    + access(endpoint.access()));
        }
        rows.sort(String::compareTo);
        assertGolden(GOLDEN, rows);
    }

    static void assertGolden(Path golden, Collection<String> rows) throws IOException {
        String text = String.join("\n", rows) + "\n";
        if (Boolean.getBoolean("vt.golden.write")) {
            Files.writeString(golden, text);
        }
        assertThat(text).isEqualTo(Files.readString(golden));
    }

    private static String access(Access access) {
        return switch (access) {
            case Access.Anonymous() -> "public";
            case Access.AnyToken(String scope) -> scope.isEmpty() ? "any token" : "any token with " + scope;
            case Access.Session() -> "console session";
            case Access.InOrg(String scope) -> "member " + scope;
            case Access.Operator(String scope) -> "operator " + scope;
        };
    }

    @Test
    void safeguardsMatchTheReviewedTable() throws IOException {
        Set<String> rows = new TreeSet<>();
        for (Endpoint endpoint : server.control().endpoints()) {
            Safeguards rule = endpoint.safeguards();
            String row = (rule.audited() ? "  audit=" + rule.action() : "")
                    + (rule.stepUp() ? "  step-up" : "")
                    + (rule.ownerOnly() ? "  owner" : "")
                    + (rule.ifMatch() ? "  if-match" : "");
            if (!row.isEmpty()) {
                rows.add(endpoint.operation() + row);
            }
        }

        assertGolden(GOLDEN.resolveSibling("safeguards.txt"), rows);
    }

    /** A caller and the refusals that it should get. */
    private record Caller(TestClient client, Expectation expectation) {}

    private interface Expectation {
        String of(Endpoint endpoint);
    }

    @Test
    void everyCallerAtEveryEndpoint() throws InterruptedException {
        Shop shop = Shop.on(server);
        Shop other = shop.another("other");
        Map<String, String> ids = ids(shop);
        List<String> all = List.copyOf(Scopes.all());
        People.Person owner = People.member(server, "owner2@example.com", "owner");
        Map<String, Caller> callers = new LinkedHashMap<>();
        callers.put("nobody", new Caller(server.anonymous(), endpoint -> UNAUTHENTICATED));
        for (String role : List.of("readonly", "developer", "admin")) {
            callers.put(
                    role,
                    new Caller(
                            People.member(server, role + "@example.com", role).token(all, null),
                            endpoint -> asMember(endpoint, role)));
        }
        callers.put("owner", new Caller(owner.token(all, null), endpoint -> asMember(endpoint, "owner")));
        callers.put("operator", new Caller(stranger("root@example.com", true).token(all, null), this::asOperator));
        callers.put(
                "stranger", new Caller(stranger("stranger@example.com", false).token(all, null), this::asStranger));
        callers.put("few scopes", new Caller(owner.token(List.of("apps:read"), null), this::withFewScopes));
        String otherEnv = other.envId();
        callers.put("bound elsewhere", new Caller(owner.token(all, otherEnv), this::boundElsewhere));

        List<String> wrong = new ArrayList<>();
        for (Endpoint endpoint : server.control().endpoints()) {
            callers.forEach((name, caller) -> {
                String expected = endpoint.access() instanceof Access.Anonymous
                        ? ALLOWED
                        : caller.expectation().of(endpoint);
                String actual = outcome(probe(caller.client(), endpoint, ids));
                if (!actual.equals(expected)) {
                    wrong.add(endpoint.operation() + " as " + name + ": " + actual + ", not " + expected);
                }
            });
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    @Tag("matrix")
    void everyKindOfGrantAtEveryEndpoint() throws IOException {
        GrantMatrix matrix = new GrantMatrix(server, ids(Shop.on(server)));

        assertGolden(GOLDEN.resolveSibling("grants.txt"), matrix.rows());
        matrix.checkGrantsOnTheOrg();
        matrix.checkGrantsElsewhere();
        matrix.checkIdFields();
    }

    @Test
    void noQueryParameterIsIgnored() throws IOException {
        QueryMatrix matrix = new QueryMatrix(server, ids(Shop.on(server)));

        assertThat(matrix.ignored())
                .containsExactlyInAnyOrder(
                        // It adds the releases of a preview to those that all environments share.
                        "releases.list env_id",
                        // Nodes apply it, and the only item reports that the node is unreachable.
                        "logs.list contains",
                        // A site that was never checked may have any plugin or theme.
                        "site_versions.list plugin",
                        "site_versions.list theme");
    }

    static String outcome(TestReply reply) {
        return reply.code().equals("unknown_field") ? ALLOWED : reply.code();
    }

    static TestReply probe(TestClient client, Endpoint endpoint, Map<String, String> ids) {
        return client.ifMatch(1).send(endpoint.method().name(), path(endpoint, ids) + "?nobody_knows=this", null);
    }

    static String path(Endpoint endpoint, Map<String, String> ids) {
        StringBuilder path = new StringBuilder();
        for (String segment : endpoint.path().segments()) {
            path.append('/');
            if (segment.startsWith("{")) {
                String name = segment.substring(1, segment.length() - 1);
                path.append(ids.getOrDefault(name, "x"));
            } else {
                path.append(segment);
            }
        }
        return path.toString();
    }

    /** Creates a user who is not a member of the test's org. */
    private People.Person stranger(String email, boolean operator) {
        People.Person person = People.user(server, email);
        if (operator) {
            server.operator()
                    .post(
                            "/v1/users/" + person.userId() + "/operator",
                            Json.object().put("operator", true));
            return People.signIn(server, person.userId(), email);
        }
        return person;
    }

    static Set<String> scopes(String role) {
        Set<String> out = new TreeSet<>(READ);
        if (!role.equals("readonly")) {
            out.addAll(DEVELOP);
        }
        if (role.equals("admin") || role.equals("owner")) {
            out.addAll(ADMINISTER);
        }
        if (role.equals("owner")) {
            out.addAll(Set.of("billing:read", "billing:write"));
        }
        return out;
    }

    static String asMember(Endpoint endpoint, String role) {
        return switch (endpoint.access()) {
            case Access.Anonymous() -> ALLOWED;
            case Access.AnyToken any -> ALLOWED;
            case Access.Session() -> FORBIDDEN;
            case Access.Operator operator -> FORBIDDEN;
            case Access.InOrg(String scope) -> {
                if (!scopes(role).contains(scope)) {
                    yield SCOPE;
                }
                yield OWNER_ONLY.contains(endpoint.operation()) && !role.equals("owner") ? FORBIDDEN : ALLOWED;
            }
        };
    }

    private String asOperator(Endpoint endpoint) {
        return switch (endpoint.access()) {
            case Access.Operator operator -> ALLOWED;
            case Access.InOrg member -> INVISIBLE;
            default -> asMember(endpoint, "owner");
        };
    }

    private String asStranger(Endpoint endpoint) {
        return endpoint.access() instanceof Access.InOrg ? INVISIBLE : asMember(endpoint, "owner");
    }

    private String withFewScopes(Endpoint endpoint) {
        return switch (endpoint.access()) {
            case Access.AnyToken(String scope) -> scope.isEmpty() ? ALLOWED : SCOPE;
            case Access.InOrg(String scope) -> scope.equals("apps:read") ? ALLOWED : SCOPE;
            default -> asMember(endpoint, "owner");
        };
    }

    /**
     * Returns the expected result for a token bound to another app's environment. Org-level operations are refused,
     * except reads of its parents.
     */
    private String boundElsewhere(Endpoint endpoint) {
        if (!(endpoint.access() instanceof Access.InOrg)) {
            return asMember(endpoint, "owner");
        }
        Set<String> wayDown = Set.of("orgs.get", "projects.list", "apps.list");
        boolean orgLevel = endpoint.path().segments().stream()
                        .filter(segment -> segment.startsWith("{"))
                        .count()
                == 1;
        // Members, principals and registry logins belong to the org itself, so they are forbidden instead of not found.
        boolean ofOrg = endpoint.path().text().matches(".*\\{(member|principal|registry_login)_id}.*")
                || ORG_ID_PREFIXES.keySet().stream()
                        .anyMatch(type -> endpoint.path().text().contains("{" + type + "_id}"));
        if (!orgLevel && !ofOrg) {
            return INVISIBLE;
        }
        return wayDown.contains(endpoint.operation()) ? ALLOWED : SCOPE;
    }

    @Test
    void idsOfAnotherOrgAreLikeIdsThatNeverWere() throws InterruptedException {
        Shop mine = Shop.on(server);
        Map<String, String> foreign = ids(mine);
        String orgB = server.operator()
                .post("/v1/orgs", Json.object().put("name", "elsewhere"))
                .id();
        List<String> wrong = new ArrayList<>();
        for (Endpoint endpoint : server.control().endpoints()) {
            if (!(endpoint.access() instanceof Access.InOrg)
                    || !endpoint.path().text().replaceFirst("\\{org_id}", "").contains("_id}")) {
                continue;
            }
            Map<String, String> withForeign = new TreeMap<>(foreign);
            withForeign.put("org_id", orgB);
            Map<String, String> unknown = new TreeMap<>();
            foreign.forEach((name, id) -> unknown.put(name, id.substring(0, id.indexOf('_') + 1) + "0".repeat(26)));
            unknown.put("org_id", orgB);
            JsonNode a = stripped(probe(server.operator(), endpoint, withForeign));
            JsonNode b = stripped(probe(server.operator(), endpoint, unknown));
            if (!a.path("code").asText().equals(INVISIBLE) || !a.equals(b)) {
                wrong.add(endpoint.operation() + ": " + a + " / " + b);
            }
        }
        assertThat(wrong).isEmpty();
    }

    private static JsonNode stripped(TestReply reply) {
        ObjectNode body = reply.json().deepCopy();
        body.remove(List.of("instance", "request_id"));
        return body;
    }

    /** Creates one resource for every kind of path parameter. */
    private Map<String, String> ids(Shop shop) {
        Map<String, String> out = new TreeMap<>();
        String deploy = shop.deployed("matrix", Shop.MANIFEST);
        String project = shop.client().get(shop.app()).json().path("project_id").asText();
        String app = shop.app().substring(shop.app().lastIndexOf('/') + 1);
        Owner owner = new Owner(server.orgId(), project, app, shop.envId());
        out.put("org_id", server.orgId());
        out.put("project_id", project);
        out.put("app_id", app);
        out.put("env_id", shop.envId());
        out.put("deploy_id", deploy);
        out.put(
                "release_id",
                shop.client()
                        .get(shop.org() + "/deploys/" + deploy)
                        .json()
                        .path("release_id")
                        .asText());
        out.put(
                "route_id",
                shop.client()
                        .get(shop.env() + "/routes")
                        .json()
                        .at("/items/0/id")
                        .asText());
        out.put(
                "member_id",
                shop.client()
                        .get(shop.org() + "/members")
                        .json()
                        .at("/items/0/id")
                        .asText());
        ObjectNode principal = Json.object().put("name", "matrix");
        principal.putArray("scopes").add("apps:read");
        out.put(
                "principal_id",
                shop.client()
                        .post(shop.org() + "/service-principals", principal)
                        .id());
        String exec = "exec_" + "1".repeat(26);
        String instance = "inst_" + "1".repeat(26);
        append(owner, "exec_session", exec, "exec_session.granted", granted(instance));
        String policy = "npol_" + "1".repeat(26);
        append(
                owner,
                "network_policy",
                policy,
                "network_policy.created",
                Json.object()
                        .put("from_env_id", "env_" + "1".repeat(26))
                        .put("to_env_id", shop.envId())
                        .put("port", 5432));
        out.put("network_policy_id", policy);
        String login = "rlog_" + "1".repeat(26);
        append(
                Owner.org(server.orgId()),
                "registry_login",
                login,
                "registry_login.created",
                Json.object().put("host", "registry.example.com"));
        out.put("registry_login_id", login);
        append(owner, "instance", instance, "instance.allocated", allocated(out.get("release_id")));
        for (Map.Entry<String, String> each : ID_PREFIXES.entrySet()) {
            String id = each.getValue() + "_" + "1".repeat(26);
            append(
                    each.getKey().equals("database") ? new Owner(server.orgId(), project, null, null) : owner,
                    each.getKey(),
                    id,
                    each.getKey() + ".created",
                    sample(each.getKey(), each.getKey() + ".created"));
            out.put(each.getKey() + "_id", id);
        }
        ORG_ID_PREFIXES.forEach((type, prefix) -> {
            String id = prefix + "_" + "1".repeat(26);
            String event = type + Map.of("job", ".queued", "alert", ".opened").getOrDefault(type, ".created");
            append(Owner.org(server.orgId()), type, id, event, inSite(sample(type, event)));
            out.put(type + "_id", id);
        });
        out.put("exec_id", exec);
        out.put("instance_id", instance);
        return out;
    }

    /** Makes a sample belong to the site and the site environment of {@link #ids}. */
    private static ObjectNode inSite(ObjectNode sample) {
        Map.of("site_id", "site", "site_env_id", "senv", "production_env_id", "senv", "job_id", "job")
                .forEach((field, prefix) -> sample.findParents(field)
                        .forEach(parent -> ((ObjectNode) parent).put(field, prefix + "_" + "1".repeat(26))));
        return sample;
    }

    static ObjectNode sample(String noun, String event) {
        try {
            return (ObjectNode)
                    Json.parse(Files.readAllBytes(Path.of("src/test/resources/golden/event", noun, event + "@1.json")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ObjectNode granted(String instance) {
        ObjectNode payload = Json.object().put("instance_id", instance);
        payload.putArray("command").add("true");
        return payload.put("tty", false).put("expires_at", "2030-01-01T00:00:00Z");
    }

    static ObjectNode allocated(String release) {
        ObjectNode payload = Json.object()
                .put("process_type", "web")
                .put("node_id", "node_" + "1".repeat(26))
                .put("driver", "sim")
                .put("release_id", release)
                .put("group_spec_hash", "sha256:" + "ab".repeat(32))
                .put("overlay_ipv6", "fd00::1");
        payload.putObject("resources")
                .put("cpu_millis", 1)
                .put("memory_bytes", 1)
                .put("overhead_bytes", 0)
                .put("disk_bytes", 1);
        return payload;
    }

    private void append(Owner owner, String type, String id, String event, ObjectNode payload) {
        assertThat(server.control()
                        .system()
                        .asSystem(
                                "test",
                                draft -> draft.append(new NewEvent(new AggregateKey(type, id), event, owner, payload))))
                .isInstanceOf(SystemMutations.Outcome.Applied.class);
    }
}
