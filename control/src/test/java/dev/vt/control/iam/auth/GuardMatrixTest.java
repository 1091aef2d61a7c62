package dev.vt.control.iam.auth;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.HttpMethod;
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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Sends every mutation that names a part of an app, in its path or its body, to the parts of a database, a preview and a protected
 * environment. The caller has every scope but is no admin. The outcomes are the reviewed table {@code golden/guards.txt}, so a new
 * endpoint or id field fails the test until it has a row. In it, {@code managed} is refused for every role,
 * {@code admin} needs one, {@code unprotect} is refused while the environment is protected, and {@code -} meets no guard.
 */
class GuardMatrixTest {
    @RegisterExtension
    final TestServer server = TestServer.still();

    /** The ids below an org that cannot name a part of an app. */
    private static final Pattern UNRELATED =
            Pattern.compile("(org|project|member|principal|role|grant|group_mapping|trust_rule"
                    + "|alert_channel|registry_login|job|node|target_node|target_vm)_id");

    private static final Map<String, String> ALIASES = Map.of("from_env_id", "env_id", "before_deploy_id", "deploy_id");
    private static final String NODE = "node_" + "1".repeat(26);

    /** The most harmful valid body of each operation that needs one, without the ids of the target. */
    private static final JsonNode BODIES = Json.parse("""
            {"apps.update": {"name": "renamed"},
             "attachments.create": {"process_type": "web", "mount_path": "/app"},
             "databases.configure": {"allow_create_database": true},
             "databases.import": {"url": "postgres://user:password@db.example.test/app"},
             "databases.resize": {"memory_bytes": 2147483648},
             "databases.restore": {"name": "copy"},
             "deploy_approvals.create": {"plan_hash": "other"},
             "deploy_approvals.override": {"reason": "test"},
             "egress.set": {"mode": "none"},
             "envs.create": {"name": "extra"},
             "envs.update": {"name": "renamed"},
             "exec_sessions.create": {"command": ["true"], "reason": "test"},
             "images.inspect": {"image_ref": "registry.test/shop:one"},
             "network_policies.create": {"port": 5432},
             "port_forwards.create": {"ports": [5432], "reason": "test"},
             "previews.up": {"name": "pr-1", "image_ref": "registry.test/shop:one", "manifest": MANIFEST},
             "releases.create": {"image_ref": "registry.test/shop:one", "manifest": MANIFEST},
             "routes.create": {"hostname": "open.example.com", "target": {"process_type": "web", "port": "https"}},
             "routes.update": {"max_connections": 1},
             "scale.set": {"scales": [{"process_type": "web", "desired": 0}]},
             "secrets.copy": {"keys": ["KEY"]},
             "secrets.import": {"values": {"KEY": {"base64": "eA=="}}},
             "secrets.preview": {"values": {"KEY": {"base64": "eA=="}}},
             "secrets.rollback": {"number": 1},
             "secrets.rotate": {"key": "KEY", "value": {"base64": "eQ=="}},
             "secrets.set": {"set": {"KEY": {"base64": "eA=="}}},
             "snapshots.download": {"reason": "test"},
             "tasks.create": {"command": ["true"], "reason": "test"},
             "volume_backup_policies.update": {"keep_last": 1},
             "volumes.adopt": {"node_id": "NODE"},
             "volumes.create": {"name": "extra", "size_bytes": 1073741824},
             "volumes.move": {"target_node_id": "NODE"},
             "volumes.resize": {"size_bytes": 32212254720},
             "volumes.upload": {"reason": "test"},
             "volumes.update": {"name": "renamed"}}
            """.replace("NODE", NODE)
            .replace("MANIFEST", Json.toTree(Shop.MANIFEST).toString()));

    private int planted;

    @Test
    void everyMutationAtEveryGuardedResource() throws IOException {
        Shop shop = Shop.on(server);
        Map<String, String> ordinary =
                parts(shop, "ordinary", shop.another("client").envId());
        List<Map<String, String>> targets = Stream.of("database", "preview", "protected")
                .map(kind -> parts(shop.another(kind), kind, shop.envId()))
                .toList();
        TestClient caller = almostAdmin(shop);
        Set<String> rows = new TreeSet<>();
        for (Endpoint endpoint : mutations()) {
            List<String> fields =
                    Stream.concat(pathIds(endpoint), bodyIds(endpoint)).toList();
            assertThat(ordinary.keySet())
                    .as("a resource for each id of " + endpoint.operation())
                    .containsAll(fields);
            for (String field : fields) {
                List<String> outcomes = new ArrayList<>();
                for (Map<String, String> target : targets) {
                    // Each further id is tried as the only one that is guarded.
                    Map<String, String> ids = new HashMap<>(field.equals(fields.getFirst()) ? target : ordinary);
                    ids.put("from_env_id", shop.envId());
                    ids.put(field, requireNonNull(target.get(field)));
                    outcomes.add(outcome(send(caller, endpoint, ids)));
                }
                rows.add(row(endpoint.operation() + " " + field, outcomes));
            }
        }
        rows.add(row("# operation and id", List.of("database", "preview", "protected")));
        PermissionsMatrixTest.assertGolden(Path.of("src/test/resources/golden/guards.txt"), rows);
    }

    @Test
    void anAdminCanMaintainADatabaseAndRemoveWhatWasAddedToIt() {
        Shop shop = Shop.on(server);
        TestClient admin = shop.client();
        shop.deployed("earlier", Shop.MANIFEST);
        String route = shop.org() + "/routes/" + shop.route("leak.example.com").id();
        String extra = shop.org() + "/envs/"
                + admin.post(shop.app() + "/envs", Json.object().put("name", "extra"))
                        .id();
        Map<String, String> ids = parts(shop, "database", shop.another("client").envId());

        assertThat(outcome(shop.route("another.example.com"))).isEqualTo("managed");
        assertThat(List.of(
                        admin.get(route),
                        admin.delete(route),
                        admin.delete(extra),
                        admin.delete(shop.org() + "/network-policies/" + ids.get("network_policy_id")),
                        admin.post(
                                shop.env() + "/network-policies",
                                Json.object()
                                        .put(
                                                "from_env_id",
                                                shop.another("import").envId())
                                        .put("port", 5432)),
                        admin.put(shop.env() + "/egress", BODIES.path("egress.set")),
                        admin.post(shop.env() + "/restarts", Json.object())))
                .allSatisfy(
                        reply -> assertThat(reply.code()).as(reply.toString()).isEmpty());
    }

    private static String row(String name, List<String> cells) {
        return "%-48s %-10s %-10s %s".formatted(name, cells.get(0), cells.get(1), cells.get(2));
    }

    /** Deletions come last, and those of whole environments and apps at the very end. */
    private List<Endpoint> mutations() {
        List<String> last =
                List.of("previews.delete", "envs.delete", "envs.delete_cascade", "apps.delete", "apps.delete_cascade");
        return server.control().endpoints().stream()
                .filter(endpoint -> endpoint.method() != HttpMethod.GET
                        && endpoint.access() instanceof Access.InOrg(String scope)
                        && !scope.startsWith("sites:"))
                .sorted(Comparator.comparingInt((Endpoint endpoint) -> last.indexOf(endpoint.operation()))
                        .thenComparing(endpoint -> endpoint.method() == HttpMethod.DELETE)
                        .thenComparing(Endpoint::operation))
                .toList();
    }

    private static Stream<String> pathIds(Endpoint endpoint) {
        return related(endpoint.path().segments().stream().map(segment -> segment.replaceAll("[{}]", "")));
    }

    private Stream<String> bodyIds(Endpoint endpoint) {
        JsonNode api = server.control().openApi();
        return related(api.path("paths")
                .path(endpoint.path().text())
                .path(endpoint.method().name().toLowerCase(Locale.ROOT))
                .at("/requestBody/content")
                .valueStream()
                .flatMap(type -> GrantMatrix.idFields(api, type.path("schema"), ""))
                .distinct());
    }

    private static Stream<String> related(Stream<String> names) {
        return names.filter(
                name -> name.endsWith("_id") && !UNRELATED.matcher(name).matches());
    }

    /** The stale If-Match keeps most permitted requests from changing the resources. */
    private TestReply send(TestClient caller, Endpoint endpoint, Map<String, String> ids) {
        ObjectNode body =
                BODIES.get(endpoint.operation()) instanceof ObjectNode given ? given.deepCopy() : Json.object();
        bodyIds(endpoint).forEach(field -> body.put(field, ids.get(field)));
        boolean hasBody = server.control()
                .openApi()
                .path("paths")
                .path(endpoint.path().text())
                .path(endpoint.method().name().toLowerCase(Locale.ROOT))
                .has("requestBody");
        return caller.ifMatch(9999)
                .send(
                        endpoint.method().name(),
                        PermissionsMatrixTest.path(endpoint, ids),
                        hasBody ? Json.bytes(body) : null);
    }

    /** A request that failed before it could meet a guard shows its code, so that it does not pass for a permitted one. */
    private static String outcome(TestReply reply) {
        if (reply.json().at("/details/managed_by").isTextual()) {
            return "managed";
        }
        return switch (reply.code()) {
            case "protected_env", "forbidden", "insufficient_scope" -> "admin";
            case "not_found", "resource_deleted", "invalid_argument", "unknown_field", "internal" -> reply.code();
            default -> reply.json().path("detail").asText().contains(" is protected") ? "unprotect" : "-";
        };
    }

    private TestClient almostAdmin(Shop shop) {
        List<String> scopes = Role.ADMIN.scopes().stream()
                .filter(scope -> !scope.equals("orgs:admin"))
                .toList();
        shop.client()
                .post(shop.org() + "/roles", Json.object().put("name", "almost").set("scopes", Json.toTree(scopes)));
        return People.guest(server, "almost@example.com", "almost", server.orgId())
                .token(scopes, null);
    }

    /** Gives an environment one resource of each type, turns it into the given kind, and returns the ids by field. */
    private Map<String, String> parts(Shop shop, String kind, String clientEnvId) {
        TestClient admin = shop.client();
        Owner env = new Owners(server.control().store()).find(shop.envId()).orElseThrow();
        Map<String, String> ids = new HashMap<>(Map.of(
                "org_id",
                server.orgId(),
                "app_id",
                requireNonNull(env.appId()),
                "env_id",
                shop.envId(),
                "hostname",
                kind + ".example.com"));
        String manifest =
                Shop.MANIFEST.replace("shop.", kind + ".") + "kind = \"http\"\n[processes.web.scaling]\nmin = 0\n";
        String release = shop.released("one", manifest);
        ids.put("release_id", release);
        List.of("home_node_id", "source_node_id", "target_node_id").forEach(field -> ids.put(field, NODE));
        ids.put("deploy_id", shop.deployed("one", manifest));
        admin.patch(shop.env() + "/scale", Json.parse("{\"scales\": [{\"process_type\": \"web\", \"desired\": 1}]}"));
        admin.patch(shop.env() + "/secrets", BODIES.path("secrets.set"));
        ids.put(
                "route_id",
                admin.get(shop.env() + "/routes").json().at("/items/0/id").asText());
        ids.put(
                "network_policy_id",
                admin.post(
                                shop.env() + "/network-policies",
                                Json.object().put("from_env_id", clientEnvId).put("port", 5432))
                        .id());
        String instance = plant(
                env,
                "inst",
                "instance.allocated",
                PermissionsMatrixTest.allocated(release).put("overlay_ipv6", "fd00::" + (planted + 1)));
        ids.put("instance_id", instance);
        ids.put("exec_id", plant(env, "exec", "exec_session.granted", PermissionsMatrixTest.granted(instance)));
        for (String each : List.of(
                "task:task",
                "deploy_approval:appr",
                "volume:vol",
                "attachment:att",
                "snapshot:snap",
                "backup:bak",
                "volume_move:mov")) {
            String type = each.substring(0, each.indexOf(':'));
            ids.put(type + "_id", plant(env, each.substring(type.length() + 1), type + ".created", sample(type, ids)));
        }
        if (kind.equals("database") || kind.equals("protected")) {
            admin.patch(shop.env(), Json.object().put("protected", true));
        }
        ObjectNode database = sample(
                        "database",
                        kind.equals("database")
                                ? ids
                                : Map.of(
                                        "release_id",
                                        release,
                                        "env_id",
                                        shop.another(kind + "-db").envId()))
                .put("name", kind)
                .put("guarded", !kind.equals("preview") && !kind.equals("ordinary"));
        database.withObjectProperty("origin").put("drill", false).put("temporary", kind.equals("preview"));
        ids.put(
                "database_id",
                plant(new Owner(env.orgId(), env.projectId(), null, null), "pg", "database.created", database));
        ids.put(
                "preview_id",
                kind.equals("preview") ? plant(env, "prv", "preview.created", sample("preview", ids)) : "none");
        ALIASES.forEach((alias, field) -> ids.put(alias, requireNonNull(ids.get(field))));
        return ids;
    }

    /** Returns the golden event that creates a resource, with references to the given ones. */
    private static ObjectNode sample(String type, Map<String, String> ids) {
        ObjectNode sample = PermissionsMatrixTest.sample(type, type + ".created");
        ids.forEach((field, id) -> sample.findParents(field).forEach(parent -> ((ObjectNode) parent).put(field, id)));
        return sample;
    }

    private String plant(Owner owner, String prefix, String event, ObjectNode payload) {
        AggregateKey key =
                new AggregateKey(event.substring(0, event.indexOf('.')), "%s_%026d".formatted(prefix, ++planted));
        assertThat(server.control()
                        .system()
                        .asSystem("test", draft -> draft.append(new NewEvent(key, event, owner, payload))))
                .isInstanceOf(SystemMutations.Outcome.Applied.class);
        return key.id();
    }
}
