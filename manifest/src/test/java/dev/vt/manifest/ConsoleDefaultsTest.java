package dev.vt.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.manifest.schema.ManifestSchema;
import dev.vt.manifest.schema.Shape;
import dev.vt.manifest.schema.Shape.KnownKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Generates the defaults that the console omits when it converts a release back to {@code vt.toml}. */
class ConsoleDefaultsTest {
    @Test
    void theConsoleHasTheDefaultsOfTheSchema() throws IOException {
        Path file = Path.of(System.getProperty("vt.root", ".."), "console/src/apps/deploy/manifestDefaults.json");
        // Overrides have no defaults.
        ObjectNode defaults = defaults(ManifestSchema.ROOT).without(Overrides.ENVIRONMENTS);
        String text = defaults.toPrettyString() + "\n";
        if (Boolean.getBoolean("vt.golden.write")) {
            Files.writeString(file, text);
        }
        assertThat(file).as("regenerate it with -Dvt.golden.write=true").hasContent(text);
    }

    /** A map has the defaults of one entry. A list that is empty by default, or has tables, has those of one item. */
    private static ObjectNode defaults(Shape shape) {
        ObjectNode out = Json.object();
        if (shape instanceof Shape.MapShape map) {
            return defaults(map.value());
        }
        if (shape instanceof Shape.TableShape table) {
            for (KnownKey key : table.keys()) {
                JsonNode nested = defaults(key.shape() instanceof Shape.ListShape list ? list.element() : key.shape());
                if (!nested.isEmpty()) {
                    out.set(
                            key.jsonName(),
                            key.shape() instanceof Shape.ListShape
                                    ? Json.array().add(nested)
                                    : nested);
                } else if (key.defaultValue() != null) {
                    out.set(key.jsonName(), Json.toTree(key.defaultValue()));
                }
            }
        }
        return out;
    }
}
