package dev.vt.control.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.eventlog.AggregateKey;
import dev.vt.eventlog.EventSchemas;
import dev.vt.eventlog.NewEvent;
import dev.vt.eventlog.Owner;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Checks events against the golden files
 * {@code src/test/resources/golden/event/<noun>/<type>@<version>[-<variant>].json}. The golden of an old version is
 * never deleted, because stored events must still parse. {@code -Dvt.golden.write=true} writes new files.
 */
public final class EventGoldens {
    private static final Path ROOT =
            Path.of(System.getProperty("vt.root", ".."), "control/src/test/resources/golden/event");

    private EventGoldens() {}

    /**
     * Checks a payload against its golden file and its schema.
     *
     * @param anchor a class in the package that has {@code <noun>.events.json}
     * @param noun singular, snake case
     * @param name the event's verb and an optional variant, such as {@code created_raw}
     * @param type the event type
     */
    public static void check(Class<?> anchor, String noun, String name, String type, ObjectNode payload) {
        Path file = ROOT.resolve(noun).resolve(type + "@1" + variant(type, name) + ".json");
        String text = Json.parse(Json.bytes(payload)).toPrettyString() + "\n";
        try {
            if (Boolean.getBoolean("vt.golden.write")) {
                Files.createDirectories(ROOT.resolve(noun));
                Files.writeString(file, text);
            }
            assertThat(text).isEqualTo(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        EventSchemas.Builder schemas = EventSchemas.builder().resource(anchor, noun + ".events.json");
        // Only the schema is checked here, but a type with a second version requires an upcaster.
        schemas.upcast("route.created", 1, old -> old)
                .upcast("route.created", 2, old -> old)
                .upcast("route.created", 3, old -> old)
                .upcast("route.created", 4, old -> old)
                .upcast("route.updated", 1, old -> old)
                .upcast("route.updated", 2, old -> old)
                .upcast("secret_bundle.version_set", 1, old -> old)
                .upcast("network.created", 1, old -> old)
                .upcast("network.updated", 1, old -> old);
        String aggregate = type.substring(0, type.indexOf('.'));
        Optional<String> problem = schemas.build()
                .problem(
                        new NewEvent(new AggregateKey(aggregate, aggregate + "_1"), type, Owner.org("org_1"), payload));
        assertThat(problem).isEmpty();
    }

    private static String variant(String type, String name) {
        String verb = type.substring(type.indexOf('.') + 1);
        String rest = name.startsWith(verb) ? name.substring(verb.length()) : "_" + name;
        return rest.replace('_', '-');
    }
}
