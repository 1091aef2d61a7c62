package dev.vt.backup.recovery;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.vt.api.node.BackupStore;
import dev.vt.backup.objectstore.ObjectStore;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All that an operator must retain to recover a cluster: how to reach its backup store, and a private key that the cluster does not have.
 *
 * @param keyId names the objects that are encrypted for this file
 * @param privateKey X25519 in PKCS #8, as Base64
 */
@JsonNaming(SnakeCaseStrategy.class)
public record RecoveryFile(String format, String clusterId, String keyId, String privateKey, BackupStore store) {
    public static final String FORMAT = "vt-recovery/v1";
    private static final int MAX_BYTES = 1 << 20;

    /** @throws IOException with a message that names the file and never quotes it */
    public static RecoveryFile read(Path file) throws IOException {
        if (!Files.exists(file) || Files.isDirectory(file)) {
            throw new IOException(file + " is not a file");
        }
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(MAX_BYTES);
        }
        return parse(content)
                .orElseThrow(() -> new IOException(file + " is not a complete recovery file in the format " + FORMAT));
    }

    /** Drops the parser's error, because that quotes its input. */
    private static Optional<RecoveryFile> parse(byte[] content) {
        try {
            JsonNode json = Json.MAPPER
                    .reader()
                    .with(JsonReadFeature.ALLOW_TRAILING_COMMA)
                    .with(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                    .readTree(decode(content).replaceAll("(?m)^```.*", ""));
            stripValues(json);
            boolean complete = json.path("format").asText().equals(FORMAT)
                    && Stream.of("/cluster_id", "/key_id")
                            .allMatch(id -> json.at(id).asText().matches("[a-z]+_[0-9a-z]+"))
                    && Stream.of("/private_key", "/store/name", "/store/kind")
                            .allMatch(text -> json.at(text).isTextual())
                    && (json.at("/store/path").isTextual()
                            || (json.at("/store/endpoint").isTextual()
                                    && json.at("/store/bucket").isTextual()));
            return complete
                    ? Optional.of(Json.MAPPER
                            .readerFor(RecoveryFile.class)
                            .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                            .readValue(json))
                    : Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Accepts what editors, PowerShell and password managers do to text: byte order marks, UTF-16, no-break spaces and typographic quotes. */
    private static String decode(byte[] content) {
        boolean utf16 = content.length > 0 && Byte.toUnsignedInt(content[0]) >= 0xfe;
        String text = new String(content, utf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .replace("\ufeff", "")
                .replace('\u00a0', ' ');
        return text.contains("\"") ? text : text.replace('“', '"').replace('”', '"');
    }

    /** Removes the spaces that come with a pasted value. */
    private static void stripValues(JsonNode json) {
        for (Map.Entry<String, JsonNode> member : json.properties()) {
            JsonNode value = member.getValue();
            if (value.isTextual()) {
                member.setValue(TextNode.valueOf(value.asText().replaceAll("^ +| +$", "")));
            } else {
                stripValues(value);
            }
        }
    }

    public String text() {
        return Json.toTree(this).toPrettyString() + "\n";
    }

    /** Opens the store for reading. */
    public ObjectStore openStore(Clock clock) throws IOException {
        return ObjectStore.of(store.asReadOnly(), clock);
    }

    @Override
    public String toString() {
        return "RecoveryFile[" + keyId + "]";
    }
}
