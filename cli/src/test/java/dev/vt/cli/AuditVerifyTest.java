package dev.vt.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Digests;
import dev.vt.kernel.Json;
import dev.vt.kernel.audit.ChainPosition;
import dev.vt.kernel.audit.ExportSigner;
import dev.vt.kernel.audit.SigningKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code vt audit verify} without a server. */
class AuditVerifyTest {
    private static final SigningKey KEY = SigningKey.generate();

    @TempDir
    Path home;

    private static String export(SigningKey key, String... actions) {
        ExportSigner signer = new ExportSigner(key, "cluster", Instant.EPOCH, ChainPosition.START);
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < actions.length; i++) {
            ObjectNode event = Json.object().put("event_id", i + 1).put("action", actions[i]);
            event.put("chain_hash", Digests.sha256Hex(CanonicalJson.bytes(event)));
            lines.append(signer.record(event, "")).append('\n');
        }
        return lines.append(signer.head(9, "ab")).append('\n').toString();
    }

    private Invocation verify(String export, String... flags) {
        return Invocation.run(
                "http://127.0.0.1:0",
                home,
                export,
                Stream.concat(Stream.of("audit", "verify", "-", "--key", KEY.publicKey()), Stream.of(flags))
                        .toList());
    }

    private void assertRefused(String export, String error, String... flags) {
        Invocation result = verify(export, flags);
        assertThat(result.err()).contains(error);
        assertThat(result.exit()).isEqualTo(9);
    }

    @Test
    void lineEndingsAndAByteOrderMarkDoNotMatter() {
        String export = export(KEY, "first", "second");

        assertThat(List.of(export, export.strip(), "\uFEFF" + export.replace("\n", "\r\n\r\n")))
                .allSatisfy(
                        text -> assertThat(verify(text).out()).startsWith("OK").contains("1 to 2"));
    }

    @Test
    void eachKindOfDamageIsNamed() {
        String export = export(KEY, "first", "second", "third");

        assertRefused(export.replace("second", "edited"), "line 2: event 2 does not match its hash");
        assertRefused(export.replaceFirst(".*second.*\n", ""), "line 2: record 2 is missing");
        assertRefused(export.replaceFirst(".*first.*\n", ""), "removed after signing");
        assertRefused(export.replaceFirst(".*\"head\".*\n", ""), "audit_incomplete");
        assertRefused(export.replace("\"action\":", "\"action\":\"other\",\"action\":"), "not a line of JSON");
        assertRefused(export + export, "follows the final line");
        assertRefused(export.replaceFirst(",\"signature\":\"[^\"]*\"", ""), "audit_unsigned");
        assertRefused(export(SigningKey.generate(), "first"), "audit_wrong_key");
    }

    @Test
    void anEarlierExportRevealsARewrittenHistoryDespiteAValidSignature() throws IOException {
        Files.writeString(home.resolve("earlier"), export(KEY, "first", "second"));

        assertThat(verify(export(KEY, "first", "second", "third"), "--previous", "earlier")
                        .exit())
                .isZero();
        assertRefused(export(KEY, "edited", "second", "third"), "audit_rewritten", "--previous", "earlier");
        assertRefused(export(KEY, "first"), "audit_rewritten", "--previous", "earlier");
    }
}
