package dev.vt.control.iam.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.testing.People;
import dev.vt.control.testing.TestClient;
import dev.vt.control.testing.TestServer;
import dev.vt.eventlog.EventFilter;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.kernel.audit.ExportVerificationException;
import dev.vt.kernel.audit.ExportVerifier;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that an audit export can be verified without the server. */
class AuditExportTest {
    @RegisterExtension
    static final TestServer server = TestServer.still();

    private static List<JsonNode> export(TestClient client, String path) {
        try (InputStream body = client.stream(path, "application/x-ndjson").body()) {
            List<JsonNode> lines = new ArrayList<>();
            new String(body.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .forEach(line -> lines.add(Json.parse(line.getBytes(StandardCharsets.UTF_8))));
            return lines;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Computes the chain hash independently of the log's own code. */
    private static boolean proves(JsonNode record) {
        ObjectNode event = record.path("event").deepCopy();
        String claimed = event.remove("chain_hash").asText();
        MessageDigest digest = Digests.newSha256();
        digest.update(HexFormat.of().parseHex(record.path("previous_hash").asText()));
        return HexFormat.of()
                .formatHex(digest.digest(CanonicalJson.bytes(event)))
                .equals(claimed);
    }

    private static List<JsonNode> records(List<JsonNode> lines) {
        return lines.stream()
                .filter(line -> line.path("type").asText().equals("record"))
                .toList();
    }

    private static void makeTokens(int count) {
        for (int i = 0; i < count; i++) {
            server.operator().post("/v1/enrollment-tokens", Json.object().put("kind", "node"));
        }
    }

    @Test
    void everyRecordComesWithItsLinkAndTheHeadIsTheLogsOwn() {
        makeTokens(3);

        List<JsonNode> lines = export(server.operator(), "/v1/audit/export");

        List<Long> wanted = server.control().store().read(0, 1000, EventFilter.type(Audit.RECORDED)).events().stream()
                .map(event -> event.eventId())
                .toList();
        assertThat(records(lines))
                .extracting(line -> line.path("event").path("event_id").asLong())
                .isEqualTo(wanted)
                .hasSizeGreaterThanOrEqualTo(4);
        assertThat(records(lines)).allMatch(AuditExportTest::proves);
        JsonNode head = lines.getLast();
        assertThat(head.path("type").asText()).isEqualTo("head");
        assertThat(head.path("event_id").asLong())
                .isEqualTo(server.control().store().head());
        assertThat(head.path("chain_hash").asText())
                .isEqualTo(server.control()
                        .store()
                        .read(0, 1000, EventFilter.ALL)
                        .events()
                        .getLast()
                        .chainHash());
    }

    @Test
    void theExportContainsItsOwnAuditRecord() {
        List<JsonNode> lines = export(server.operator(), "/v1/audit/export");

        assertThat(records(lines).getLast().at("/event/payload/action").asText())
                .isEqualTo("audit.export");
    }

    @Test
    void aModifiedRecordFailsVerification() {
        makeTokens(1);
        ObjectNode record =
                records(export(server.operator(), "/v1/audit/export")).getLast().deepCopy();
        assertThat(proves(record)).isTrue();

        ((ObjectNode) record.at("/event/payload")).put("decision", "deny");

        assertThat(proves(record)).isFalse();
    }

    @Test
    void aRangeHasTheRecordsBetweenAndTheHashAtItsEnd() {
        makeTokens(3);
        List<JsonNode> all = records(export(server.operator(), "/v1/audit/export"));
        long after = all.get(0).at("/event/event_id").asLong();
        long until = all.get(2).at("/event/event_id").asLong();

        List<JsonNode> some =
                export(server.operator(), "/v1/audit/export?after_event_id=" + after + "&until_event_id=" + until);

        assertThat(records(some))
                .extracting(line -> line.path("event"))
                .containsExactly(all.get(1).path("event"), all.get(2).path("event"));
        assertThat(records(some)).allMatch(AuditExportTest::proves);
        assertThat(some.getLast().path("event_id").asLong()).isEqualTo(until);
        assertThat(some.getLast().path("chain_hash").asText())
                .isEqualTo(all.get(2).at("/event/chain_hash").asText());
    }

    @Test
    void aRangeThatEndsBeforeItBeginsIsRefused() {
        assertThat(server.operator()
                        .get("/v1/audit/export?after_event_id=9&until_event_id=8")
                        .code())
                .isEqualTo("invalid_argument");
        List<JsonNode> none = export(server.operator(), "/v1/audit/export?after_event_id=2&until_event_id=2");
        assertThat(none).singleElement().matches(line -> line.path("event_id").asLong() == 2);
    }

    @Test
    void anOrgGetsItsOwnRecordsOnly() {
        makeTokens(1);
        server.operator().post("/v1/orgs/" + server.orgId() + "/service-principals", principal());
        People.Person owner = People.member(server, "auditor@example.com", "owner");

        List<JsonNode> lines =
                export(owner.token(List.of("audit:read"), null), "/v1/orgs/" + server.orgId() + "/audit/export");

        assertThat(records(lines))
                .isNotEmpty()
                .allMatch(line -> line.at("/event/org_id").asText().equals(server.orgId()))
                .allMatch(AuditExportTest::proves);
        assertThat(lines.getLast().path("type").asText()).isEqualTo("head");
    }

    private static String publicKey() {
        return server.operator().get("/v1/audit/key").json().path("public_key").asText();
    }

    private static ExportVerifier.Summary verify(
            List<JsonNode> lines, String key, ExportVerifier.@Nullable Summary previous) {
        ExportVerifier verifier = new ExportVerifier(previous);
        lines.forEach(verifier::accept);
        return verifier.finish(key);
    }

    @Test
    void verificationFindsEachOfAThousandEditsRemovalsAndReorderings() {
        makeTokens(40);
        String key = publicKey();
        List<JsonNode> original = export(server.operator(), "/v1/audit/export");
        assertThat(verify(original, key, null).records()).isEqualTo(original.size() - 1);

        Tampering tampering = new Tampering(new Random(1));
        Set<List<JsonNode>> copies = new HashSet<>();
        while (copies.size() < 1000) {
            copies.add(tampering.apply(original));
        }

        assertThat(copies)
                .allSatisfy(copy -> assertThatThrownBy(() -> verify(copy, key, null))
                        .isInstanceOf(ExportVerificationException.class));
    }

    @Test
    void aRangeContinuesTheChainOfItsOrgAfterARestart() {
        String path = "/v1/orgs/" + server.orgId() + "/audit/export";
        String key = publicKey();
        makeTokens(1);
        ExportVerifier.Summary first = verify(export(server.operator(), path), key, null);
        server.restart();

        ExportVerifier.Summary second =
                verify(export(server.operator(), path + "?after_event_id=" + first.eventId()), key, first);
        List<JsonNode> third = export(server.operator(), path + "?after_event_id=" + second.eventId());

        assertThat(second.records()).isOne();
        assertThat(verify(export(server.operator(), path), key, second).log()).isEqualTo(server.orgId());
        assertThatThrownBy(() -> verify(third, key, first)).hasMessageContaining("does not continue");
    }

    private static ObjectNode principal() {
        ObjectNode body = Json.object().put("name", "exporter");
        body.putArray("scopes").add("apps:read");
        return body;
    }
}
