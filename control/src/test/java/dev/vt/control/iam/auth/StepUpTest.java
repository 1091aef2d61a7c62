package dev.vt.control.iam.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.http.Endpoint;
import dev.vt.control.framework.http.HttpMethod;
import dev.vt.control.testing.People;
import dev.vt.control.testing.Shop;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that the listed operations, and no others, require step-up authentication even from a fully privileged user.
 */
class StepUpTest {
    /**
     * The operations on members, roles, principals, enrollment tokens, configuration, servers, the CA, gossip keys, revocation,
     * org deletion, single sign-on, org policies, deploy approvals and the export of secrets. Creating a token or a browser CLI session and approving a device login are included because their
     * credentials never need step-up, so a stolen cookie must not be exchanged for one.
     */
    private static final Pattern LISTED = Pattern.compile(
            "(members|users|service_principals|enrollment_tokens|servers|cluster\\.(authority|gossip_keys)|auth\\.totp)\\..*"
                    + "|config\\.(set|rollback)|(tokens|cli_sessions)\\.create|auth\\.device\\.decide|(nodes|edges)\\.revoke|nodes\\.delete|orgs\\.delete|secrets\\.export"
                    + "|(roles|grants|access_reviews|sso_providers|sso_identities|group_mappings)\\..*|auth\\.sso\\.link|org_policy\\.set|deploy_approvals\\.(approve|override)"
                    + "|trust_rules\\.create|backup_store\\.setup|node_restores\\.create");

    private static final Pattern PARAMETER = Pattern.compile("\\{([^}]*)}");
    private static final String EMAIL = "ada@example.com";

    @RegisterExtension
    final TestServer server = TestServer.still();

    @Test
    void everyOperationOfTheListAsksAndNoOther() {
        List<Endpoint> mutations = server.control().endpoints().stream()
                .filter(endpoint -> endpoint.method() != HttpMethod.GET)
                .toList();

        assertThat(mutations)
                .allSatisfy(endpoint -> assertThat(endpoint.safeguards().stepUp())
                        .as(endpoint.operation())
                        .isEqualTo(LISTED.matcher(endpoint.operation()).matches()));
    }

    @Test
    void aSessionOfElevenMinutesIsRefusedByEachAndATokenIsNot() {
        People.Person person = People.member(server, EMAIL, "owner");
        server.operator()
                .post(
                        "/v1/users/" + person.userId() + "/operator",
                        Json.object().put("operator", true));
        People.Person all = People.signIn(server, person.userId(), EMAIL);
        Map<String, String> ids = Map.of(
                "org_id",
                server.orgId(),
                "member_id",
                member(),
                "principal_id",
                principal(),
                "user_id",
                all.userId(),
                "env_id",
                Shop.on(server).envId(),
                "role_id",
                sample("role", "role"),
                "grant_id",
                sample("grant", "grant"),
                "group_mapping_id",
                sample("group_mapping", "gmap"),
                "deploy_approval_id",
                sample("deploy_approval", "appr"));
        server.advance(Duration.ofMinutes(11));

        List<Endpoint> asking = server.control().endpoints().stream()
                .filter(endpoint -> endpoint.safeguards().stepUp())
                .toList();
        assertThat(asking).hasSizeGreaterThan(20).allSatisfy(endpoint -> {
            String path = PARAMETER
                    .matcher(endpoint.path().text())
                    .replaceAll((MatchResult found) -> ids.getOrDefault(found.group(1), "x"));
            TestReply reply =
                    all.console().key("step-up-test").send(endpoint.method().name(), path, null);
            assertThat(reply.code()).as(endpoint.operation()).isEqualTo("step_up_required");
        });
        assertThat(server.operator()
                        .post("/v1/users", Json.object().put("email", "bob@example.com"))
                        .status())
                .isEqualTo(201);
    }

    /** Creates a resource of the org from its golden event. */
    private String sample(String type, String idPrefix) {
        String id = idPrefix + "_" + "1".repeat(26);
        String created = type + ".created";
        NewEvent event = new NewEvent(
                new AggregateKey(type, id),
                created,
                Owner.org(server.orgId()),
                PermissionsMatrixTest.sample(type, created));
        server.control().system().asSystem("test", draft -> draft.append(event));
        return id;
    }

    private String member() {
        return server.operator()
                .get("/v1/orgs/" + server.orgId() + "/members")
                .json()
                .at("/items/0/id")
                .asText();
    }

    private String principal() {
        ObjectNode body = Json.object().put("name", "ci");
        body.putArray("scopes").add("apps:read");
        TestReply made = server.operator().post("/v1/orgs/" + server.orgId() + "/service-principals", body);
        assertThat(made.status()).as(made.toString()).isEqualTo(201);
        return made.id();
    }
}
