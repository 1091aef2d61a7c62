package dev.vt.control.iam.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.People;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestReply;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.Projection;
import dev.vt.kernel.Json;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that a revoked permission is refused as soon as the same server has confirmed the revocation. */
class RevocationTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private String projects() {
        return "/v1/orgs/" + server.orgId() + "/projects";
    }

    @Test
    void aRevokedTokenIsDeadAtOnce() {
        for (int i = 0; i < 20; i++) {
            ObjectNode body = Json.object().put("name", "short-" + i);
            body.putArray("scopes").add("projects:read");
            TestReply made = server.operator().post("/v1/auth/tokens", body);
            TestClient client = server.with(made.json().path("secret").asText());
            assertThat(client.get(projects()).status()).isEqualTo(200);
            assertThat(client.get(projects()).status()).isEqualTo(200);

            server.operator().delete("/v1/auth/tokens/" + made.id());

            assertThat(client.get(projects()).code()).isEqualTo("token_revoked");
        }
    }

    @Test
    void aRemovedMemberLosesAccessImmediately() {
        People.Person person = People.member(server, "ann@example.com", "developer");
        TestClient client = person.token(List.of("projects:read", "apps:write"), null);
        assertThat(client.get(projects()).status()).isEqualTo(200);
        String member = member("ann@example.com");

        server.operator().delete("/v1/orgs/" + server.orgId() + "/members/" + member);

        assertThat(client.get(projects()).code()).isEqualTo("not_found");
    }

    private String member(String email) {
        for (var item : server.operator()
                .get("/v1/orgs/" + server.orgId() + "/members")
                .json()
                .path("items")) {
            if (item.path("email").asText().equals(email)) {
                return item.path("id").asText();
            }
        }
        throw new AssertionError("no member " + email);
    }

    @Test
    void aDisabledUserIsOutAtOnce() {
        People.Person person = People.member(server, "bea@example.com", "developer");
        TestClient client = person.token(List.of("projects:read"), null);
        assertThat(client.get(projects()).status()).isEqualTo(200);

        server.operator().post("/v1/users/" + person.userId() + "/disable", Json.object());

        assertThat(client.get(projects()).status()).isIn(401, 403);
    }

    /** A change to a table that is missing from the list would not invalidate the cache. */
    @Test
    void everyCredentialTableIsACoreView() {
        Set<String> tables = server.control().projections().core().stream()
                .map(Projection::tables)
                .flatMap(List::stream)
                .map(Projection.ViewTable::name)
                .collect(Collectors.toSet());

        assertThat(tables).containsAll(CredentialChanges.TABLES);
    }
}
