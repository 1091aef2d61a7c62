package dev.vt.control.iam.grant;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.resource.SystemMutations;
import dev.vt.control.iam.auth.Role;
import dev.vt.control.iam.auth.Scopes;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.control.testing.TestSites;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what grants allow beyond the gate's decision on a path, which {@code PermissionsMatrixTest} covers. */
@Timeout(120)
class GrantsTest {
    @RegisterExtension
    static final TestServer server = new TestServer();

    private static String newEmail() {
        return "user" + System.nanoTime() + "@example.com";
    }

    private static TestClient token(People.Person user) {
        return user.token(List.copyOf(Scopes.all()), null);
    }

    private static TestClient guest(String role, String resource) {
        return token(People.guest(server, newEmail(), role, resource));
    }

    private static String field(String path, String name) {
        return server.operator().get(path).json().path(name).asText();
    }

    private static List<String> listed(TestClient client, String path, String field) {
        TestReply reply = client.get(path);
        assertThat(reply.status()).as(reply.toString()).isEqualTo(200);
        return reply.json()
                .path("items")
                .valueStream()
                .map(item -> item.path(field).asText())
                .toList();
    }

    private static ObjectNode withScopes(String... scopes) {
        ObjectNode body = Json.object();
        Stream.of(scopes).forEach(body.putArray("scopes")::add);
        return body;
    }

    private static TestReply release(TestClient client, Shop shop, String image) {
        return client.post(
                shop.app() + "/releases", Json.object().put("image_ref", image).put("manifest", Shop.MANIFEST));
    }

    @Test
    void aGuestOfAnEnvironmentFindsItByNameAndDeploys() {
        Shop shop = Shop.on(server);
        shop.another("other");
        shop.client().post(shop.app() + "/envs", Json.object().put("name", "staging"));
        shop.confirmNone();
        server.images().put("registry.test/shop:1", "1");
        TestClient guest = guest("developer", shop.envId());

        assertThat(listed(guest, shop.org() + "/projects", "name")).containsExactly("shop");
        assertThat(listed(guest, shop.org() + "/apps", "name")).containsExactly("shop");
        assertThat(listed(guest, shop.app() + "/envs", "name")).containsExactly("prod");
        String release = release(guest, shop, "registry.test/shop:1").id();
        String deploy = guest.post(shop.env() + "/deploys", Json.object().put("release_id", release))
                .id();

        assertThat(listed(guest, shop.app() + "/releases", "id")).containsExactly(release);
        assertThat(listed(guest, shop.env() + "/deploys", "id")).containsExactly(deploy);
        for (String list : List.of(
                "routes",
                "instances",
                "certificates",
                "secrets/versions",
                "network-policies",
                "tasks",
                "attachments")) {
            assertThat(listed(guest, shop.env() + "/" + list, "id"))
                    .isEqualTo(listed(shop.client(), shop.env() + "/" + list, "id"));
        }
        assertThat(listed(guest, shop.org() + "/events?limit=3", "event_type"))
                .containsExactly("project.created", "app.created", "env.created");
        assertThat(guest.get("/v1/running-operations").json().toString()).contains(deploy);
        assertThat(guest.get("/v1/auth/whoami")
                        .json()
                        .at("/orgs/0/grants/0/resource_path")
                        .asText())
                .isEqualTo("env/shop/shop/prod");
    }

    @Test
    void aClientHasOneSiteOfTwoOnTheSameHost() {
        TestSites sites = TestSites.on(server);
        String own = sites.site("own");
        String other = sites.site("other");
        sites.client().post(other + "/domains", Json.object().put("hostname", "other.example.com"));
        TestClient client = guest("developer", field(own, "site_id"));
        String job = sites.jobPath(client.post(own + "/domains", Json.object().put("hostname", "own.example.com")));

        assertThat(client.get(job).status()).isEqualTo(200);
        assertThat(listed(client, sites.org() + "/sites", "name")).containsExactly("own");
        assertThat(listed(client, sites.org() + "/site-envs", "site_name")).containsExactly("own");
        assertThat(listed(client, sites.org() + "/site-domains", "hostname")).containsExactly("own.example.com");
        assertThat(listed(client, sites.org() + "/site-uptime", "name")).containsExactly("own");
        assertThat(listed(client, sites.org() + "/jobs", "site_id")).containsOnly(field(own, "site_id"));
        assertThat(listed(client, own + "/releases", "id")).hasSize(1);
        assertThat(listed(client, "/v1/backup-status", "id")).containsExactly(field(own, "id"));
        assertThat(listed(client, sites.org() + "/events?type=site.created", "aggregate_id"))
                .containsExactly(field(own, "site_id"));
        assertThat(client.get(sites.org() + "/site-overview")
                        .json()
                        .path("sites")
                        .asInt())
                .isEqualTo(1);
        assertThat(client.get(other).code()).isEqualTo("not_found");
    }

    @Test
    void aWeakerRoleElsewhereDoesNotCombineWithAStrongerOne() {
        Shop shop = Shop.on(server);
        Shop other = shop.another("other");
        People.Person user = People.member(server, newEmail(), "readonly");
        TestClient client = token(user);
        People.grant(server, user.email(), "admin", field(shop.app(), "id"));
        ObjectNode copy = Json.object().put("from_env_id", other.envId());
        copy.putArray("keys").add("KEY");

        assertThat(listed(client, shop.org() + "/apps", "name")).hasSize(2);
        assertThat(client.post(shop.env() + "/secrets/copy", copy).code()).isEqualTo("insufficient_scope");
        assertThat(client.post(
                                shop.org() + "/apps",
                                Json.object().put("name", "x").put("project_id", field(shop.app(), "project_id")))
                        .code())
                .isEqualTo("insufficient_scope");
        assertThat(client.post(
                                shop.org() + "/volumes",
                                Json.object().put("name", "x").put("size_bytes", 1 << 30))
                        .code())
                .isEqualTo("insufficient_scope");

        People.grant(server, user.email(), "developer", other.envId());
        Stream.of(shop, other)
                .forEach(each -> each.client().patch(each.env(), Json.object().put("protected", true)));
        assertThat(client.post(shop.env() + "/secrets/copy", copy).code()).isEqualTo("protected_env");
        assertThat(client.patch(shop.env(), Json.object().put("protected", false))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void revokingOneOfTwoGrantsEndsTheStreamsThatUsedIt() throws IOException {
        Shop shop = Shop.on(server);
        Shop kept = shop.another("kept");
        Shop hidden = shop.another("hidden");
        People.Person user = People.guest(server, newEmail(), "readonly", kept.envId());
        TestClient client = token(user);
        String grant = People.grant(server, user.email(), "readonly", shop.envId());

        try (InputStream logs = client.stream(shop.env() + "/logs/stream", "application/x-ndjson")
                        .body();
                InputStream events = client.stream(
                                shop.org() + "/events/stream?after_event_id=0", "application/x-ndjson")
                        .body()) {
            server.operator().delete(grant);

            assertThat(new String(logs.readAllBytes(), StandardCharsets.UTF_8)).contains("not_found");
            assertThat(new String(events.readAllBytes(), StandardCharsets.UTF_8))
                    .contains(kept.envId(), "insufficient_scope")
                    .doesNotContain(hidden.envId());
        }
    }

    @Test
    void aGuestPushesOnlyToTheRepositoriesOfTheGrant() throws Exception {
        Shop shop = Shop.on(server);
        Shop other = shop.another("other");
        String org = field(shop.org(), "name");
        String own = org + "/" + field(shop.app(), "id") + "/web";
        String secret = People.guest(server, newEmail(), "developer", field(shop.app(), "project_id"))
                .secret(List.of("releases:read", "releases:write"), null);

        assertThat(startPush(secret, own)).isEqualTo(202);
        assertThat(startPush(secret, org + "/shop")).isEqualTo(403);
        assertThat(startPush(secret, org + "/" + field(other.app(), "id") + "/web"))
                .isEqualTo(403);
    }

    private static int startPush(String secret, String repository) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(server.origin() + "/v2/" + repository + "/blobs/uploads/"))
                .header("Authorization", "Bearer " + secret)
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
        }
    }

    @Test
    void aChangeOfACustomRoleAppliesImmediately() {
        Shop shop = Shop.on(server);
        String role = shop.org() + "/roles/"
                + shop.client()
                        .post(shop.org() + "/roles", withScopes("routes:read").put("name", "support"))
                        .id();
        TestClient guest = guest("support", shop.envId());
        assertThat(guest.get(shop.env() + "/routes").status()).isEqualTo(200);

        shop.client().patch(role, withScopes("logs:read"));

        assertThat(guest.get(shop.env() + "/routes").code()).isEqualTo("insufficient_scope");
        assertThat(shop.client().delete(role).code()).isEqualTo("in_use");
    }

    @Test
    void noUserGrantsMoreThanTheyHave() {
        String org = "/v1/orgs/" + server.orgId();
        People.Person user = People.member(server, newEmail(), "admin");
        TestClient admin = token(user);
        server.operator().post(org + "/roles", withScopes("billing:read").put("name", "accountant"));
        String support = admin.post(org + "/roles", withScopes("logs:read").put("name", "support"))
                .id();
        ObjectNode grant = Json.object().put("email", user.email()).put("resource", server.orgId());

        assertThat(admin.post(org + "/roles", withScopes("billing:read").put("name", "x"))
                        .code())
                .isEqualTo("insufficient_scope");
        assertThat(admin.patch(org + "/roles/" + support, withScopes("billing:read"))
                        .code())
                .isEqualTo("insufficient_scope");
        assertThat(admin.post(org + "/grants", grant.put("role", "accountant")).code())
                .isEqualTo("insufficient_scope");
        assertThat(admin.post(org + "/grants", grant.put("role", "owner")).code())
                .isEqualTo("invalid_argument");
        assertThat(admin.post(org + "/roles", withScopes("orgs:admin").put("name", "x"))
                        .code())
                .isEqualTo("invalid_argument");
        assertThat(admin.post(org + "/roles", withScopes("logs:read").put("name", "owner"))
                        .code())
                .isEqualTo("invalid_argument");
        grant.put("role", "admin")
                .put("resource", Shop.on(server).inAnotherOrg("foreign").envId());
        assertThat(admin.post(org + "/grants", grant).code()).isEqualTo("invalid_argument");
    }

    @Test
    void aTokenListsOnlyScopesThatItsUserHas() {
        Shop shop = Shop.on(server);
        People.Person user = People.member(server, newEmail(), "readonly");
        TestClient signIn = token(user);
        String tokens = "/v1/auth/tokens";
        ObjectNode deployer = withScopes("deploys:write").put("name", "ci");

        assertThat(signIn.post(tokens, deployer).code()).isEqualTo("insufficient_scope");
        assertThat(signIn.post(tokens, withScopes("cluster:read").put("name", "ci"))
                        .code())
                .isEqualTo("insufficient_scope");
        assertThat(signIn.post(
                                tokens,
                                withScopes(Scopes.all().toArray(String[]::new)).put("name", "all"))
                        .resource()
                        .path("scopes")
                        .valueStream()
                        .map(JsonNode::asText))
                .containsExactlyInAnyOrderElementsOf(Role.READONLY.scopes());

        People.grant(server, user.email(), "developer", shop.envId());
        assertThat(signIn.post(tokens, deployer).status()).isEqualTo(201);
        assertThat(signIn.post(
                                tokens,
                                deployer.put("resource", shop.another("other").envId()))
                        .code())
                .isEqualTo("insufficient_scope");
    }

    @Test
    void grantsEndWithTheMembershipOrTheResource() {
        Shop shop = Shop.on(server);
        Shop deleted = shop.another("deleted");
        String email = People.member(server, newEmail(), "readonly").email();
        People.grant(server, email, "admin", shop.envId());
        People.grant(server, email, "admin", deleted.envId());

        shop.client().delete(deleted.env());
        new GrantReconciler(server.control().iam().grants, server.control().system()).reconcile();
        assertThat(listed(shop.client(), shop.org() + "/grants", "resource")).containsExactly(shop.envId());

        shop.client()
                .delete(shop.org() + "/members/"
                        + listed(shop.client(), shop.org() + "/members?email=" + email, "id")
                                .getFirst());
        assertThat(listed(shop.client(), shop.org() + "/grants", "id")).isEmpty();
    }

    @Test
    void aSyncChangesOnlyTheGrantsOfItsSource() {
        Shop shop = Shop.on(server);
        People.Person user = People.guest(server, newEmail(), "readonly", shop.envId());
        Function<Set<Assignment>, SystemMutations.Outcome> sync = wanted -> server.control()
                .system()
                .asSystem(
                        "test",
                        draft -> server.control()
                                .iam()
                                .grants
                                .sync(draft, server.orgId(), user.userId(), user.email(), "provider", wanted));
        Set<Assignment> wanted =
                Set.of(new Assignment("developer", shop.envId()), new Assignment("deleted-role", shop.envId()));
        String grants = shop.org() + "/grants";

        assertThat(sync.apply(wanted)).isInstanceOf(SystemMutations.Outcome.Applied.class);
        assertThat(sync.apply(wanted)).isInstanceOf(SystemMutations.Outcome.Unchanged.class);
        assertThat(shop.client()
                        .delete(grants + "/"
                                + listed(shop.client(), grants + "?role=developer", "id")
                                        .getFirst())
                        .code())
                .isEqualTo("invalid_state");
        assertThat(sync.apply(Set.of())).isInstanceOf(SystemMutations.Outcome.Applied.class);
        assertThat(listed(shop.client(), grants, "role")).containsExactly("readonly");
    }

    @Test
    void theReportShowsWhichGrantWasUsedAndASignOffNeedsItUnchanged() {
        Shop shop = Shop.on(server);
        People.Person user = People.guest(server, newEmail(), "readonly", shop.envId());
        TestClient guest = token(user);
        String report = shop.org() + "/access-report";
        String outdated = field(report, "digest");
        People.grant(server, user.email(), "readonly", shop.another("unused").envId());
        String current = field(report, "digest");

        guest.get(shop.env());
        server.control().iam().lastUses.flush();

        assertThat(shop.client()
                        .get(report)
                        .json()
                        .path("entries")
                        .valueStream()
                        .map(entry -> entry.path("resource_path").asText() + " " + entry.has("last_used_at")))
                .containsExactlyInAnyOrder("org true", "env/shop/shop/prod true", "env/unused/unused/prod false");
        String reviews = shop.org() + "/access-reviews";
        assertThat(shop.client()
                        .post(reviews, Json.object().put("digest", outdated))
                        .code())
                .isEqualTo("invalid_state");
        String review = shop.client()
                .post(reviews, Json.object().put("digest", current))
                .id();
        assertThat(shop.client().get(report).json().at("/last_review/id").asText())
                .isEqualTo(review);
    }
}
