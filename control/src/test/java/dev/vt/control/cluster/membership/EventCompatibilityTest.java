package dev.vt.control.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that servers of the last release can read the events that this version writes. An event of a closed feature
 * level must keep the schema recorded in {@code events.lock}. An optional field may be added; any other change needs a
 * new event version. When a release closes its level, {@code -Dvt.golden.write=true} rewrites the lock.
 *
 * <p>An enum value may be added to the lock by hand if it can only follow an event of the open level, because every
 * server knows it by then. {@code restore} is such a value: it needs a VM backup.
 */
class EventCompatibilityTest {
    private static final Path LOCK = Path.of("src/test/resources/events.lock");
    private static final Path SCHEMAS = Path.of("src/main/resources");

    private static Map<String, JsonNode> schemas() throws IOException {
        Map<String, JsonNode> out = new TreeMap<>();
        try (Stream<Path> files = Files.walk(SCHEMAS)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".events.json"))
                    .toList()) {
                JsonNode document = Json.parse(Files.readAllBytes(file));
                document.properties().forEach(schema -> out.put(schema.getKey(), inlined(schema.getValue(), document)));
            }
        }
        return out;
    }

    /** Replaces each {@code $ref} with its definition, so that the lock covers nested records too. */
    private static JsonNode inlined(JsonNode schema, JsonNode document) {
        if (schema.has("$ref")) {
            return inlined(document.requiredAt(schema.get("$ref").asText().substring(1)), document);
        }
        if (!schema.isObject()) {
            return schema;
        }
        ObjectNode out = Json.object();
        schema.properties().forEach(member -> out.set(member.getKey(), inlined(member.getValue(), document)));
        return out;
    }

    /** Writes one line per field and one per enum value, because a reader cannot parse an unknown value. */
    private static void describe(String path, JsonNode schema, Set<String> lines) {
        lines.add(path + " is " + schema.path("type").toString());
        schema.path("enum").forEach(value -> lines.add(path + " may be " + value));
        Set<String> required = new TreeSet<>();
        schema.path("required").forEach(name -> required.add(name.asText()));
        schema.path("properties").properties().forEach(field -> {
            String name = path + "." + field.getKey();
            if (required.contains(field.getKey())) {
                lines.add(name + " is required");
            }
            describe(name, field.getValue(), lines);
        });
        if (schema.has("items")) {
            describe(path + "[]", schema.get("items"), lines);
        }
    }

    private static Set<String> lines() throws IOException {
        Map<String, JsonNode> schemas = schemas();
        Set<String> lines = new TreeSet<>();
        for (String event : FeatureLevels.closed()) {
            assertThat(schemas).as("a type is never renamed or removed").containsKey(event);
            describe(event, Objects.requireNonNull(schemas.get(event)), lines);
        }
        return lines;
    }

    /** Returns the changes that an old reader would misread. Pure, so that the rule itself can be tested. */
    private static Set<String> misread(Set<String> before, Set<String> now) {
        Set<String> out = new TreeSet<>(before);
        out.removeAll(now);
        now.stream()
                .filter(line -> !before.contains(line))
                .filter(line -> existed(line.replaceFirst("(@[0-9]+).*", "$1"), before))
                .filter(line ->
                        line.contains(" may be ") || line.endsWith(" is required") && existed(parent(line), before))
                .forEach(out::add);
        return out;
    }

    private static String parent(String line) {
        return line.substring(0, line.lastIndexOf('.'));
    }

    /** An old reader ignores a new optional object, whatever fields that object requires. */
    private static boolean existed(String path, Set<String> before) {
        return before.stream().anyMatch(line -> line.startsWith(path + " is "));
    }

    @Test
    void lockedEventSchemasKeepTheirMeaning() throws IOException {
        Set<String> now = lines();
        assertThat(misread(new TreeSet<>(Files.readAllLines(LOCK)), now))
                .as("add a new version of the event")
                .isEmpty();
        // After the checks, so that the switch can only add to the lock.
        if (Boolean.getBoolean("vt.golden.write")) {
            Files.write(LOCK, now);
        }
        Set<String> locked = new TreeSet<>(Files.readAllLines(LOCK));
        assertThat(FeatureLevels.closed()).allMatch(event -> existed(event, locked), "is in events.lock");
    }

    @Test
    void onlyAnOptionalFieldMayBeAdded() {
        Set<String> before = new TreeSet<>();
        describe(
                "a.made@1",
                Json.parse("{\"properties\": {\"x\": {\"enum\": [\"p\"]}}}".getBytes(StandardCharsets.UTF_8)),
                before);
        for (var change : Map.of(
                        "{\"x\": {\"enum\": [\"p\"]}, \"y\": {\"type\": \"string\"}}", 0,
                        "{\"x\": {\"enum\": [\"p\", \"q\"]}}", 1,
                        "{\"x\": {\"type\": \"string\"}}", 2,
                        "{\"x\": {\"enum\": [\"p\"]}, \"y\": {\"properties\": {\"z\": {}}, \"required\": [\"z\"]}}", 0,
                        "{\"x\": {\"enum\": [\"p\"], \"properties\": {\"z\": {}}, \"required\": [\"z\"]}}", 1,
                        "{}", 2)
                .entrySet()) {
            Set<String> now = new TreeSet<>();
            describe(
                    "a.made@1",
                    Json.parse(("{\"properties\": " + change.getKey() + "}").getBytes(StandardCharsets.UTF_8)),
                    now);
            assertThat(misread(before, now)).as(change.getKey()).hasSize(change.getValue());
        }
        Set<String> required = new TreeSet<>();
        describe(
                "a.made@1",
                Json.parse("{\"required\": [\"x\"], \"properties\": {\"x\": {\"enum\": [\"p\"]}}}"
                        .getBytes(StandardCharsets.UTF_8)),
                required);
        assertThat(misread(before, required)).isEqualTo(Set.copyOf(List.of("a.made@1.x is required")));
    }
}
