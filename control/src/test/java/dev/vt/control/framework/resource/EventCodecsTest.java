package dev.vt.control.framework.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.JsonField;
import dev.vt.control.framework.json.SchemaGenerator;
import dev.vt.kernel.CanonicalJson;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks every {@link EventCodec} of the module against its schema file and its golden events.
 *
 * <p>{@code -Dvt.golden.write=true} updates the schema files. It leaves alone what no record describes: {@code $levels}, earlier versions of an
 * event, and hand-written schemas. It also writes a golden file for an event that has none, but never changes one.
 */
class EventCodecsTest {
    private static final boolean WRITE = Boolean.getBoolean("vt.golden.write");
    private static final Path SCHEMAS = Path.of("src/main/resources");
    private static final Path GOLDENS = Path.of("src/test/resources/golden/event");

    @ParameterizedTest
    @MethodSource("codecs")
    void schemaFileMatchesTheRecords(EventCodec<?> codec) throws IOException {
        Path file = schemaFile(codec);
        ObjectNode committed = Files.exists(file) ? (ObjectNode) Json.parse(Files.readAllBytes(file)) : Json.object();
        ObjectNode generated = regenerate(codec, committed);
        if (WRITE && !normalized(generated).equals(normalized(committed))) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, generated.toPrettyString().replace("\" : ", "\": ") + "\n");
            return;
        }
        SoftAssertions.assertSoftly(softly -> generated
                .fieldNames()
                .forEachRemaining(key -> softly.assertThat(normalized(generated.path(key)))
                        .as(
                                "%s in %s; -Dvt.golden.write=true regenerates it, but a released schema must not change",
                                key, file)
                        .isEqualTo(normalized(committed.path(key)))));
    }

    /** Otherwise a valid payload would put null into a component that is not nullable. */
    @ParameterizedTest
    @MethodSource("codecs")
    void handWrittenSchemasRequireWhatTheRecordsRequire(EventCodec<?> codec) throws IOException {
        for (Class<?> record : codec.types().values()) {
            if (record.getAnnotation(EventType.class).handWrittenSchema()) {
                JsonNode schema =
                        Json.parse(Files.readAllBytes(schemaFile(codec))).path(key(record));
                assertThat(JsonField.of(record))
                        .filteredOn(field -> field.required()
                                && !field.writesNull()
                                && !field.type().raw().isPrimitive())
                        .extracting(JsonField::name)
                        .as("required fields of %s", key(record))
                        .isSubsetOf(strings(schema.path("required")));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("codecs")
    <E> void goldenEventsAreWrittenBackUnchanged(EventCodec<E> codec) throws IOException {
        for (Map.Entry<String, Class<? extends E>> type : codec.types().entrySet()) {
            if (WRITE && goldens(key(type.getValue())).isEmpty()) {
                Path directory = Files.createDirectories(GOLDENS.resolve(codec.name()));
                Files.writeString(
                        directory.resolve(key(type.getValue()) + ".json"),
                        Samples.of(type.getValue()).toPrettyString() + "\n");
            }
            List<Path> goldens = goldens(key(type.getValue()));
            assertThat(goldens).as("golden files of %s", type.getKey()).isNotEmpty();
            for (Path file : goldens) {
                JsonNode golden = Json.parse(Files.readAllBytes(file));
                E event = codec.parse(type.getKey(), golden);
                assertThat(CanonicalJson.text(codec.payload(event)))
                        .as("%s", file)
                        .isEqualTo(CanonicalJson.text(golden));
            }
        }
    }

    private static ObjectNode regenerate(EventCodec<?> codec, ObjectNode committed) {
        ObjectNode document = committed.deepCopy();
        SchemaGenerator generator = SchemaGenerator.forEvents();
        for (Class<?> record : codec.types().values()) {
            if (!record.getAnnotation(EventType.class).handWrittenSchema()) {
                document.set(key(record), generator.object(record));
            }
        }
        if (!generator.definitions().isEmpty()) {
            document.withObjectProperty("$defs").setAll(generator.definitions());
        }
        return document;
    }

    /** Returns the text of a schema in a form that ignores the order of keys, required fields and enum values. */
    private static String normalized(JsonNode schema) {
        if (schema.isMissingNode()) {
            return "(missing)";
        }
        JsonNode copy = schema.deepCopy();
        sortSets(copy);
        return CanonicalJson.text(copy);
    }

    private static void sortSets(JsonNode node) {
        for (String keyword : List.of("required", "enum")) {
            if (node instanceof ObjectNode object && object.path(keyword).isArray()) {
                Set<String> values = strings(object.remove(keyword));
                values.forEach(value -> object.withArrayProperty(keyword).add(value));
            }
        }
        node.forEach(EventCodecsTest::sortSets);
    }

    private static Set<String> strings(JsonNode array) {
        Set<String> values = new TreeSet<>();
        array.forEach(value -> values.add(value.asText()));
        return values;
    }

    private static String key(Class<?> record) {
        EventType type = record.getAnnotation(EventType.class);
        return type.value() + "@" + type.version();
    }

    private static Path schemaFile(EventCodec<?> codec) {
        return SCHEMAS.resolve(codec.family().getPackageName().replace('.', '/'))
                .resolve(codec.name() + ".events.json");
    }

    private static List<Path> goldens(String key) throws IOException {
        try (Stream<Path> files = Files.walk(GOLDENS)) {
            return files.filter(file -> file.getFileName()
                            .toString()
                            .replaceFirst("(-.+)?\\.json$", "")
                            .equals(key))
                    .toList();
        }
    }

    /** Finds the static fields of type {@link EventCodec} in the compiled main classes. */
    static List<Named<EventCodec<?>>> codecs() throws Exception {
        Path classes = Path.of(EventCodec.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        List<Named<EventCodec<?>>> codecs = new ArrayList<>();
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".class"))
                    .sorted()
                    .toList()) {
                if (!Files.readString(file, StandardCharsets.ISO_8859_1)
                        .contains(EventCodec.class.descriptorString())) {
                    continue;
                }
                String name = classes.relativize(file)
                        .toString()
                        .replace(".class", "")
                        .replace('/', '.');
                for (Field field : Class.forName(name).getDeclaredFields()) {
                    if (field.getType() == EventCodec.class && Modifier.isStatic(field.getModifiers())) {
                        field.setAccessible(true);
                        EventCodec<?> codec = (EventCodec<?>) field.get(null);
                        codecs.add(Named.of(codec.family().getSimpleName(), codec));
                    }
                }
            }
        }
        return codecs;
    }
}
