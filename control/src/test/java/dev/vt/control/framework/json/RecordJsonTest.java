package dev.vt.control.framework.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.Schema.OmitEmpty;
import dev.vt.control.framework.json.Schema.Range;
import dev.vt.control.framework.json.Schema.Ref;
import dev.vt.control.framework.json.Schema.Size;
import dev.vt.control.framework.json.Schema.Text;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordJsonTest {
    enum Status {
        IN_USE,
        FREE
    }

    enum Arch {
        AMD;

        @JsonValue
        String word() {
            return "x86-64";
        }
    }

    record Port(@Range(min = 1) int listenPort) {
        boolean isPrivileged() {
            return listenPort < 1024;
        }
    }

    record Mixed(
            Status status,
            @JsonProperty("protected") boolean guarded,
            @JsonUnwrapped Port port,
            Arch arch,
            Instant expiresAt,
            @Size(max = 2) List<@Ref("port") Port> others,
            Map<@Text(pattern = "^a") String, @Text(max = 3) String> labels) {}

    record Optionals(
            @OmitEmpty String text,
            @OmitEmpty long count,
            @OmitEmpty boolean flag,
            @OmitEmpty List<String> list,
            @OmitEmpty Map<String, String> map,
            @Nullable Boolean maybe,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            String note,

            @JsonInclude(JsonInclude.Include.ALWAYS) @Nullable
            String previous) {}

    record Raw(ObjectNode inventory) {}

    private static void assertRoundTrip(Record value, String json) {
        assertThat(RecordJson.write(value)).hasToString(Json.parse(json).toString());
        assertThat(RecordJson.read(Json.parse(json), value.getClass())).isEqualTo(value);
    }

    @Test
    void writesEveryKindOfComponentInDeclarationOrder() {
        Instant time = Instant.parse("2030-01-02T03:04:05.000006Z");
        assertRoundTrip(
                new Mixed(
                        Status.IN_USE,
                        true,
                        new Port(80),
                        Arch.AMD,
                        time,
                        List.of(new Port(1)),
                        Map.of("ab", "", "aa", "x")),
                """
                {"status": "in_use", "protected": true, "listen_port": 80, "arch": "x86-64", "expires_at": "2030-01-02T03:04:05.000006Z",
                 "others": [{"listen_port": 1}], "labels": {"aa": "x", "ab": ""}}""");
        assertRoundTrip(
                new Raw(Json.object().put("cpuCount", 2).putNull("gpu")),
                "{\"inventory\": {\"cpuCount\": 2, \"gpu\": null}}");
    }

    @Test
    void omitsEmptyAndNullValues() {
        assertRoundTrip(new Optionals("", 0, false, List.of(), Map.of(), null, null, null), "{\"previous\": null}");
        assertRoundTrip(new Optionals("a", 1, true, List.of(""), Map.of("k", ""), false, "n", ""), """
                {"text": "a", "count": 1, "flag": true, "list": [""], "map": {"k": ""}, "maybe": false, "note": "n", "previous": ""}""");
    }

    @Test
    void ignoresUnknownFields() {
        assertThat(RecordJson.read(Json.parse("{\"listen_port\": 1, \"added_later\": 2}"), Port.class))
                .isEqualTo(new Port(1));
    }

    @Test
    void derivesTheSchemaFromTypesAndAnnotations() {
        SchemaGenerator generator = SchemaGenerator.forEvents();
        assertThat(generator.object(Mixed.class)).hasToString(Json.parse("""
                {"type": "object", "additionalProperties": false, "properties": {
                  "status": {"enum": ["in_use", "free"]},
                  "protected": {"type": "boolean"},
                  "listen_port": {"type": "integer", "minimum": 1},
                  "arch": {"enum": ["x86-64"]},
                  "expires_at": {"type": "string"},
                  "others": {"type": "array", "maxItems": 2, "items": {"$ref": "#/$defs/port"}},
                  "labels": {"type": "object", "propertyNames": {"pattern": "^a"}, "additionalProperties": {"type": "string", "maxLength": 3}}},
                 "required": ["status", "protected", "listen_port", "arch", "expires_at", "others", "labels"]}""").toString());
        assertThat(generator.definitions().fieldNames()).toIterable().containsExactly("port");
        assertThat(generator.object(Optionals.class).path("required")).hasToString("[\"previous\"]");
        assertThatThrownBy(() -> generator.object(Raw.class)).hasMessageContaining("cannot generate a schema");
    }
}
