package dev.vt.control.framework.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Derives JSON Schemas from records. Tests use it to generate and check the committed schemas; a server only loads those files. Not
 * thread-safe.
 */
public final class SchemaGenerator {
    private static final Set<Class<?>> INTEGERS = Set.of(int.class, Integer.class, long.class, Long.class);

    private final ObjectNode definitions = Json.object();
    private final boolean api;

    private SchemaGenerator(boolean api) {
        this.api = api;
    }

    /** Returns a generator for event payloads. Objects are closed, and definitions belong in {@code $defs}. */
    public static SchemaGenerator forEvents() {
        return new SchemaGenerator(false);
    }

    /**
     * Returns a generator for OpenAPI. Objects are open, definitions belong in {@code components/schemas}, and ids and times refer to the
     * schemas in {@code common.yaml}.
     */
    public static SchemaGenerator forApi() {
        return new SchemaGenerator(true);
    }

    /** Returns the definitions that the schemas generated so far refer to. */
    public ObjectNode definitions() {
        return definitions;
    }

    /** @throws IllegalArgumentException if a component has a type without a JSON Schema */
    public ObjectNode object(Class<?> record) {
        ObjectNode schema = typed("object");
        Schema.Doc doc = record.getAnnotation(Schema.Doc.class);
        if (doc != null) {
            schema.put("description", doc.value());
        }
        if (!api) {
            schema.put("additionalProperties", false);
        }
        ObjectNode properties = schema.putObject("properties");
        for (JsonField field : JsonField.of(record)) {
            if (field.type().has(Schema.Immutable.class)) {
                continue;
            }
            ObjectNode property = value(field.type());
            properties.set(field.name(), field.writesNull() ? orNull(property) : property);
            if (field.required() && !field.type().has(Schema.AddedLater.class)) {
                schema.withArrayProperty("required").add(field.name());
            }
        }
        return schema;
    }

    /** Returns the schema of a JSON Merge Patch of a record: no field is required, and {@code null} clears an optional field. */
    public ObjectNode mergePatch(Class<?> record) {
        ObjectNode schema = object(record).without("required");
        ObjectNode properties = schema.withObjectProperty("properties");
        for (JsonField field : JsonField.of(record)) {
            if (!field.required()) {
                properties.set(field.name(), orNull(value(field.type())));
            }
        }
        return schema;
    }

    /** Adds a definition and returns a reference to it. */
    public ObjectNode define(String name, ObjectNode schema) {
        JsonNode previous = definitions.replace(name, schema);
        if (previous != null && !previous.equals(schema)) {
            throw new IllegalArgumentException("two different schemas are named " + name);
        }
        return reference(name);
    }

    public ObjectNode reference(String name) {
        return Json.object().put("$ref", (api ? "#/components/schemas/" : "#/$defs/") + name);
    }

    private ObjectNode value(JsonType type) {
        ObjectNode inline = inline(type);
        ObjectNode schema = type.annotation(Schema.Ref.class)
                .or(() -> Optional.ofNullable(type.raw().getAnnotation(Schema.Ref.class)))
                .map(ref -> define(ref.value(), inline))
                .orElse(inline);
        type.annotation(Schema.Doc.class).ifPresent(doc -> schema.put("description", doc.value()));
        return schema;
    }

    private ObjectNode inline(JsonType type) {
        Class<?> raw = type.raw();
        if (type.has(Schema.OneOf.class)) {
            return oneOf(
                    List.of(type.annotation(Schema.OneOf.class).orElseThrow().value()));
        } else if (raw.isEnum()) {
            return oneOf(RecordJson.enumValues(raw));
        } else if (api && (type.has(Schema.Id.class) || raw == Instant.class)) {
            return reference(raw == Instant.class ? "Time" : "Id");
        } else if (type.has(Schema.AnyOf.class)) {
            return Json.object()
                    .set(
                            "type",
                            Json.toTree(type.annotation(Schema.AnyOf.class)
                                    .orElseThrow()
                                    .value()));
        } else if (raw == String.class || raw == Instant.class) {
            return string(type);
        } else if (raw == boolean.class || raw == Boolean.class) {
            return typed("boolean");
        } else if (INTEGERS.contains(raw)) {
            return integer(type);
        } else if (Collection.class.isAssignableFrom(raw)) {
            return sized(typed("array"), type, "Items").set("items", value(type.argument(0)));
        } else if (Map.class.isAssignableFrom(raw)) {
            return map(type);
        } else if (raw.isRecord()) {
            return object(raw);
        }
        throw new IllegalArgumentException("cannot generate a schema for " + type.declaration());
    }

    private static ObjectNode string(JsonType type) {
        ObjectNode schema = typed("string");
        type.annotation(Schema.Name.class).ifPresent(name -> limit(schema, "Length", 1, 64));
        type.annotation(Schema.ShortName.class).ifPresent(name -> schema.put("pattern", "^[a-z][a-z0-9-]{0,31}$"));
        type.annotation(Schema.Id.class)
                .ifPresent(id -> schema.put("pattern", "^" + id.value() + "_[0-9a-hjkmnp-tv-z]{26}$"));
        type.annotation(Schema.Text.class).ifPresent(text -> {
            limit(schema, "Length", text.min(), text.max());
            if (!text.pattern().isEmpty()) {
                schema.put("pattern", text.pattern());
            }
        });
        return schema;
    }

    private static ObjectNode integer(JsonType type) {
        ObjectNode schema = typed("integer");
        type.annotation(Schema.Range.class).ifPresent(range -> {
            if (range.min() != Long.MIN_VALUE) {
                schema.put("minimum", range.min());
            }
            if (range.max() != Long.MAX_VALUE) {
                schema.put("maximum", range.max());
            }
        });
        return schema;
    }

    private ObjectNode map(JsonType type) {
        ObjectNode schema = sized(typed("object"), type, "Properties");
        ObjectNode keys = value(type.argument(0)).without("type");
        if (!keys.isEmpty()) {
            schema.set("propertyNames", keys);
        }
        return schema.set("additionalProperties", value(type.argument(1)));
    }

    private static ObjectNode sized(ObjectNode schema, JsonType type, String unit) {
        type.annotation(Schema.Size.class).ifPresent(size -> limit(schema, unit, size.min(), size.max()));
        return schema;
    }

    private static void limit(ObjectNode schema, String unit, int min, int max) {
        if (min > 0) {
            schema.put("min" + unit, min);
        }
        if (max < Integer.MAX_VALUE) {
            schema.put("max" + unit, max);
        }
    }

    private static ObjectNode oneOf(List<String> values) {
        ObjectNode schema = Json.object();
        values.forEach(schema.putArray("enum")::add);
        return schema;
    }

    public static ObjectNode orNull(ObjectNode schema) {
        if (schema.has("enum")) {
            schema.withArrayProperty("enum").addNull();
            return schema;
        }
        if (schema.has("type")) {
            return schema.set("type", Json.array().add(schema.get("type")).add("null"));
        }
        ArrayNode alternatives = Json.array().add(schema).add(typed("null"));
        return Json.object().set("oneOf", alternatives);
    }

    private static ObjectNode typed(String type) {
        return Json.object().put("type", type);
    }
}
