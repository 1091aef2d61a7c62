package dev.vt.control.framework.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.vt.control.framework.json.JsonField;
import dev.vt.control.framework.json.JsonType;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;

/**
 * Generates a first golden file for a new event, with a value in every field. A value that does not satisfy a pattern or a minimum length must
 * be corrected by hand; {@code EventSamplesTest} reports it.
 */
final class Samples {
    private Samples() {}

    static ObjectNode of(Class<?> record) {
        ObjectNode sample = Json.object();
        JsonField.of(record).forEach(field -> sample.set(field.name(), value(field.type())));
        return sample;
    }

    private static JsonNode value(JsonType type) {
        Class<?> raw = type.raw();
        if (raw.isRecord()) {
            return of(raw);
        } else if (Collection.class.isAssignableFrom(raw)) {
            return Json.array().add(value(type.argument(0)));
        } else if (Map.class.isAssignableFrom(raw)) {
            return Json.object().set(text(type.argument(0)), value(type.argument(1)));
        } else if (JsonNode.class.isAssignableFrom(raw)) {
            return Json.object();
        } else if (raw == boolean.class || raw == Boolean.class) {
            return BooleanNode.TRUE;
        } else if (raw.isPrimitive() || Number.class.isAssignableFrom(raw)) {
            return LongNode.valueOf(type.annotation(Schema.Range.class)
                    .map(range -> Math.max(1, range.min()))
                    .orElse(1L));
        }
        return TextNode.valueOf(text(type));
    }

    private static String text(JsonType type) {
        if (type.raw().isEnum()) {
            return RecordJson.enumValues(type.raw()).getFirst();
        }
        return type.annotation(Schema.OneOf.class)
                .map(allowed -> allowed.value()[0])
                .or(() -> type.annotation(Schema.Id.class).map(id -> id.value() + "_" + "0".repeat(25) + "1"))
                .orElse(type.raw() == Instant.class ? "2030-01-02T03:04:05Z" : "example");
    }
}
