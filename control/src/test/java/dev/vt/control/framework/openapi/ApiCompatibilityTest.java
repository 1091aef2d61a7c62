package dev.vt.control.framework.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Checks that v1 only grows: no operation, field or value is removed, and no request gains a required field.
 * {@code api.lock} describes the released API, and is written with {@code -Dvt.golden.write=true} at a release.
 */
class ApiCompatibilityTest {
    private static final Path LOCK = Path.of("src/test/resources/api.lock");
    private static final Path FRAGMENTS = Path.of("../api/openapi");
    private static final String NEEDS = " needs ";

    private static JsonNode load(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Json.toTree(new Load(LoadSettings.builder().build()).loadFromInputStream(in));
        }
    }

    private static void describe(String path, JsonNode schema, boolean request, Set<String> lines) {
        if (schema.has("$ref")) {
            lines.add(path + " is " + schema.get("$ref").asText());
            return;
        }
        schema.path("enum").forEach(value -> lines.add(path + " may be " + value));
        schema.path("required").forEach(name -> lines.add(path + (request ? NEEDS : " has ") + name.asText()));
        schema.path("properties").properties().forEach(field -> {
            lines.add(path + "." + field.getKey());
            describe(path + "." + field.getKey(), field.getValue(), request, lines);
        });
        if (schema.has("items")) {
            describe(path + "[]", schema.get("items"), request, lines);
        }
    }

    private static JsonNode content(JsonNode body) {
        return body.at("/content/application~1json/schema");
    }

    private static Set<String> lines() throws IOException {
        Set<String> lines = new TreeSet<>();
        try (Stream<Path> files = Files.list(FRAGMENTS)) {
            for (Path file : files.toList()) {
                JsonNode fragment = load(file);
                fragment.path("paths")
                        .properties()
                        .forEach(path -> path.getValue().properties().forEach(operation -> {
                            String name = operation.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
                            lines.add(name);
                            describe(name + " <", content(operation.getValue().path("requestBody")), true, lines);
                            operation
                                    .getValue()
                                    .path("responses")
                                    .properties()
                                    .forEach(response -> describe(
                                            name + " > " + response.getKey(),
                                            content(response.getValue()),
                                            false,
                                            lines));
                        }));
                fragment.at("/components/schemas")
                        .properties()
                        .forEach(schema -> describe(schema.getKey(), schema.getValue(), false, lines));
            }
        }
        return lines;
    }

    @Test
    void nothingIsRemovedWithinV1() throws IOException {
        Set<String> now = lines();
        Set<String> before = new TreeSet<>(Files.readAllLines(LOCK));
        Set<String> gone = new TreeSet<>(before);
        gone.removeAll(now);
        // A request field may become optional.
        gone.removeIf(line -> line.contains(NEEDS));
        assertThat(gone).as("released parts of the API that were removed").isEmpty();
        Set<String> more = new TreeSet<>(now);
        more.removeAll(before);
        more.removeIf(line -> !line.contains(NEEDS) || !before.contains(line.substring(0, line.indexOf(" <"))));
        assertThat(more).as("new required fields that old clients do not send").isEmpty();
        // After the checks, so that the switch can only add to the lock.
        if (Boolean.getBoolean("vt.golden.write")) {
            Files.write(LOCK, now);
        }
    }
}
