package dev.vt.control.iam.orgpolicy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.iam.auth.Scopes;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestAuthenticator;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.images.ImageReference;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each rule of an org's policy through the API. */
class OrgPolicyTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static final List<String> ALL_SCOPES = List.copyOf(Scopes.all());

    private static String org() {
        return "/v1/orgs/" + server.orgId();
    }

    private static ObjectNode rules() {
        return RecordJson.write(OrgPolicy.NONE);
    }

    private static ObjectNode registries(String entry) {
        return RecordJson.write(new OrgPolicy(false, false, 0, List.of(entry), false));
    }

    private static void set(TestClient owner, ObjectNode rules) {
        TestReply reply = owner.put(org() + "/policy", rules);
        assertThat(reply.status()).as(reply.toString()).isEqualTo(200);
    }

    private static String preview(ObjectNode rules) {
        return server.operator()
                .post(org() + "/policy/preview", rules)
                .json()
                .path("violations")
                .toString();
    }

    @Test
    void requiredSsoRefusesExistingCredentialsOfLocalUsersButNotOperators() {
        People.Person local = People.member(server, "local@example.com", "owner");
        TestClient token = local.token(ALL_SCOPES, null);
        ObjectNode rules = rules().put("require_sso", true);
        assertThat(preview(rules)).contains(local.email());
        assertThat(token.put(org() + "/policy", rules).json().path("detail").asText())
                .contains("lock you out");

        set(server.operator(), rules);
        assertThat(token.get(org() + "/apps").code()).isEqualTo("policy_violation");
        assertThat(local.console().get(org() + "/apps").code()).isEqualTo("policy_violation");
        set(server.operator(), rules());
        assertThat(token.get(org() + "/apps").status()).isEqualTo(200);
    }

    @Test
    void aUserRegainsAccessByAddingTheRequiredSecondFactor() {
        People.Person owner = People.member(server, "careful@example.com", "owner");
        People.Person late = People.member(server, "late@example.com", "developer");
        TestAuthenticator.confirmed(server, owner);
        set(owner.console(), rules().put("require_second_factor", true));
        assertThat(late.console().get(org() + "/apps").code()).isEqualTo("policy_violation");
        TestAuthenticator.confirmed(server, late);
        assertThat(late.console().get(org() + "/apps").status()).isEqualTo(200);
    }

    @Test
    void aTokenBeyondItsLifetimeIsRefusedAndCannotCreateAnother() {
        People.Person owner = People.member(server, "old@example.com", "owner");
        TestClient token = owner.token(ALL_SCOPES, null);
        set(token, rules().put("max_token_days", 2));
        server.advance(Duration.ofDays(2));
        assertThat(People.signIn(server, owner.userId(), owner.email())
                        .console()
                        .get(org() + "/apps")
                        .status())
                .isEqualTo(200);
        assertThat(token.get(org() + "/apps").code()).isEqualTo("policy_violation");
        assertThat(token.post("/v1/auth/tokens", Json.object()).code()).isEqualTo("policy_violation");
        assertThat(token.send("POST", "/v1/auth/links", null).code()).isEqualTo("policy_violation");
    }

    @ParameterizedTest
    @CsvSource({
        "ghcr.io/acme, ghcr.io/acme/web:1, true",
        "ghcr.io/acme, ghcr.io/acme-other/web:1, false",
        "GHCR.io:443, ghcr.io/web, true",
        "ghcr.io, ghcr.io.example.com/web, false",
        "ghcr.io, ghcr.io:5000/web, false",
        "docker.io/library, nginx, true",
        "built-in, nginx, false"
    })
    void aRegistryEntryMatchesWholeHostsAndPathSegments(String entry, String image, boolean allowed) {
        assertThat(new OrgPolicy(false, false, 0, List.of(entry), false).allows(ImageReference.parse(image), false))
                .isEqualTo(allowed);
    }

    @Test
    void anImageFromAnotherRegistryIsReportedAndNotDeployed() {
        Shop shop = Shop.on(server);
        shop.deployed("one", Shop.MANIFEST);
        assertThat(preview(registries("ghcr.io"))).contains("does not allow the registry");
        assertThat(server.operator()
                        .put(org() + "/policy", registries("https://ghcr.io"))
                        .code())
                .isEqualTo("invalid_argument");
        set(server.operator(), registries("ghcr.io"));
        assertThat(shop.deploy(shop.released("two", Shop.MANIFEST)).code()).isEqualTo("policy_violation");
    }
}
