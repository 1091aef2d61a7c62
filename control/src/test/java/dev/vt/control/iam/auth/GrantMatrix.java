package dev.vt.control.iam.auth;

import static dev.vt.control.iam.auth.PermissionsMatrixTest.outcome;
import static dev.vt.control.iam.auth.PermissionsMatrixTest.path;
import static dev.vt.control.iam.auth.PermissionsMatrixTest.probe;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Access;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.HttpMethod;
import dev.vt.control.testing.People;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Calls every endpoint with every kind of grant, for {@link PermissionsMatrixTest}. One user gets each grant in turn. */
final class GrantMatrix {
    private static final String ALLOWED = "allowed";
    private static final String EMAIL = "guest@example.com";
    private static final List<String> KINDS = List.of("project", "app", "env", "site");
    private static final Set<String> CUSTOM = Set.of(
            "orgs:read",
            "projects:read",
            "apps:read",
            "envs:read",
            "sites:read",
            "deploys:write",
            "sites:login",
            "billing:read");

    private final TestServer server;
    private final Map<String, String> ids;
    private final String org;
    private final TestClient guest;
    private final List<Endpoint> endpoints;

    /** @param ids a resource for each path parameter; all are in one environment, in one site, or directly in the org */
    GrantMatrix(TestServer server, Map<String, String> ids) {
        this.server = server;
        this.ids = ids;
        this.org = "/v1/orgs/" + server.orgId();
        this.guest = People.user(server, EMAIL).token(List.copyOf(Scopes.all()), null);
        this.endpoints = server.control().endpoints().stream()
                .filter(endpoint -> !(endpoint.access() instanceof Access.Anonymous))
                .toList();
        ObjectNode role = Json.object().put("name", "custom");
        CUSTOM.forEach(role.putArray("scopes")::add);
        assertThat(server.operator().post(org + "/roles", role).status()).isEqualTo(201);
    }

    /** Returns each operation that the admin and the custom role allow below the org, with the kinds that do. Checks that a lesser role allows those of its scopes. */
    List<String> rows() {
        Map<String, String> rows = new TreeMap<>();
        for (String kind : KINDS) {
            List<Endpoint> asAdmin = new ArrayList<>();
            with("admin", id(kind), () -> with("custom", id(kind), () -> asAdmin.addAll(allowed(endpoints))));
            asAdmin.forEach(endpoint -> rows.merge(endpoint.operation(), " " + kind, String::concat));
            Map.of("readonly", PermissionsMatrixTest.scopes("readonly"), "custom", CUSTOM)
                    .forEach((role, scopes) -> with(
                            role,
                            id(kind),
                            () -> assertThat(names(allowed(asAdmin).stream()))
                                    .as(role + " on " + kind)
                                    .isEqualTo(names(asAdmin.stream()
                                            .filter(endpoint ->
                                                    scopes.contains(((Access.InOrg) endpoint.access()).scope()))))));
        }
        assertThat(rows.keySet()).containsExactlyInAnyOrderElementsOf(GrantRules.BY_OPERATION.keySet());
        return rows.entrySet().stream()
                .map(row -> row.getKey() + " " + row.getValue())
                .toList();
    }

    void checkGrantsOnTheOrg() {
        with(
                "developer",
                server.orgId(),
                () -> endpoints.forEach(endpoint -> assertThat(outcome(probe(guest, endpoint, ids)))
                        .as(endpoint.operation())
                        .isEqualTo(PermissionsMatrixTest.asMember(endpoint, "developer"))));
    }

    /** A grant on the nearest sibling reaches only the shared parents, and no response names anything else. */
    void checkGrantsElsewhere() {
        TestClient admin = server.operator();
        ObjectNode sibling = Json.object().put("name", "sibling");
        String site = "site_" + "2".repeat(26);
        server.control()
                .system()
                .asSystem(
                        "test",
                        draft -> draft.append(new NewEvent(
                                new AggregateKey("site", site),
                                "site.created",
                                Owner.org(server.orgId()),
                                sibling.deepCopy()
                                        .put("host_id", "shost_" + "2".repeat(26))
                                        .put("production_env_id", "senv_" + "2".repeat(26)))));
        checkOnlySees(site, "org");
        checkOnlySees(admin.post(org + "/projects", sibling).id(), "org");
        checkOnlySees(
                admin.post(org + "/apps/" + id("app") + "/envs", sibling).id(), "org", "project", "app", "release");
        checkOnlySees(
                admin.post(org + "/apps", sibling.put("project_id", id("project")))
                        .id(),
                "org",
                "project");
    }

    private void checkOnlySees(String resource, String... parents) {
        Set<String> hidden = new HashSet<>(ids.values());
        Stream.of(parents).map(this::id).forEach(hidden::remove);
        with("admin", resource, () -> {
            for (Endpoint endpoint : endpoints) {
                String path = path(endpoint, ids);
                if (endpoint.access() instanceof Access.InOrg && hidden.stream().anyMatch(path::contains)) {
                    assertThat(probe(guest, endpoint, ids).code())
                            .as(endpoint.operation() + " with " + resource)
                            .isEqualTo("not_found");
                } else if (endpoint.method() == HttpMethod.GET
                        && !(endpoint.access() instanceof Access.Operator)
                        && !path.endsWith("/stream")) {
                    TestReply reply = guest.get(path);
                    assertThat(reply.status()).as(reply.toString()).isLessThan(500);
                    assertThat(new String(reply.body(), StandardCharsets.UTF_8))
                            .as(endpoint.operation() + " with " + resource)
                            .doesNotContain(hidden);
                }
            }
        });
    }

    /** Every id in a request body of the API contract is a top-level field, and is refused if it is outside the grants. */
    void checkIdFields() {
        List<String> checked = new ArrayList<>();
        with(
                "admin",
                id("project"),
                () -> with("admin", id("site"), () -> {
                    for (Endpoint endpoint : endpoints.stream()
                            .filter(each -> GrantRules.of(each).isPresent())
                            .toList()) {
                        JsonNode operation = server.control()
                                .openApi()
                                .path("paths")
                                .path(endpoint.path().text())
                                .path(endpoint.method().name().toLowerCase(Locale.ROOT));
                        for (String field : operation
                                .at("/requestBody/content")
                                .valueStream()
                                .flatMap(type -> idFields(server.control().openApi(), type.path("schema"), ""))
                                .toList()) {
                            assertThat(field)
                                    .as("an id that the gate does not read, in " + endpoint.operation())
                                    .matches("\\w+_id");
                            ObjectNode body = Json.object();
                            GrantRules.parentField(endpoint).ifPresent(parent -> body.put(parent, ids.get(parent)));
                            TestReply reply = guest.ifMatch(1)
                                    .key("field-" + System.nanoTime())
                                    .send(
                                            endpoint.method().name(),
                                            path(endpoint, ids),
                                            Json.bytes(body.put(field, id("site_host"))
                                                    .put("nobody_knows", true)));
                            assertThat(reply.code())
                                    .as(endpoint.operation() + " " + field)
                                    .isEqualTo("not_found");
                            checked.add(endpoint.operation());
                        }
                    }
                }));
        assertThat(checked).contains("secrets.copy", "site_envs.restore", "attachments.replace");
    }

    /** Omits {@code upload_ids}, which are hashes, and {@code confirmed_ids}, which are only compared with a plan. */
    static Stream<String> idFields(JsonNode api, JsonNode schema, String prefix) {
        if (schema.has("$ref")) {
            return idFields(api, api.at(schema.path("$ref").asText().substring(1)), prefix);
        }
        if (schema.has("items")) {
            return idFields(api, schema.path("items"), prefix);
        }
        return schema.path("properties")
                .propertyStream()
                .filter(field -> !Set.of("upload_ids", "confirmed_ids").contains(field.getKey()))
                .flatMap(field -> field.getKey().matches(".*_ids?")
                        ? Stream.of(prefix + field.getKey())
                        : idFields(api, field.getValue(), prefix + field.getKey() + "."));
    }

    /** Returns the endpoints of the org that admit the guest. Checks that no other endpoint treats a guest differently from a member. */
    private List<Endpoint> allowed(List<Endpoint> candidates) {
        List<Endpoint> allowed = new ArrayList<>();
        for (Endpoint endpoint : candidates) {
            String outcome = outcome(probe(guest, endpoint, ids));
            if (!(endpoint.access() instanceof Access.InOrg)) {
                assertThat(outcome)
                        .as(endpoint.operation())
                        .isEqualTo(PermissionsMatrixTest.asMember(endpoint, "readonly"));
            } else if (outcome.equals(ALLOWED)) {
                allowed.add(endpoint);
            } else {
                assertThat(outcome).as(endpoint.operation()).isIn("not_found", "insufficient_scope");
            }
        }
        return allowed;
    }

    private void with(String role, String resource, Runnable checks) {
        String grant = People.grant(server, EMAIL, role, resource);
        checks.run();
        assertThat(server.operator().delete(grant).status()).isEqualTo(200);
    }

    private String id(String kind) {
        return requireNonNull(ids.get(kind + "_id"));
    }

    private static List<String> names(Stream<Endpoint> selected) {
        return selected.map(Endpoint::operation).toList();
    }
}
