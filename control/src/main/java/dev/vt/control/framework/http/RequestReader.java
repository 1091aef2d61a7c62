package dev.vt.control.framework.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.control.framework.json.JsonField;
import dev.vt.control.framework.json.JsonType;
import dev.vt.control.framework.json.RecordJson;
import dev.vt.control.framework.json.Schema;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Binds a request body to a record and validates it against the record's {@link Schema} annotations. Reports all violations together. */
public final class RequestReader {
    /** Implemented by a request with rules that annotations cannot express, such as rules about several fields. */
    public interface Rules {
        /** Runs even if other checks have failed, so a required component may be null. */
        void check(Checks checks);
    }

    private static final int MAX_ERRORS_PER_LIST = 20;

    private final Checks checks = new Checks();

    private RequestReader() {}

    /**
     * Reads a request in which {@code null} means the same as an absent field.
     *
     * @throws ProblemException {@code unknown_field} or {@code invalid_argument}
     */
    public static <T extends Record> T read(ObjectNode body, Class<T> type) {
        T request = StrictJson.bindIncomplete(body, type);
        RequestReader reader = new RequestReader();
        reader.object("", body, type);
        if (request instanceof Rules rules) {
            rules.check(reader.checks);
        }
        reader.checks.done();
        return request;
    }

    /**
     * Reads a JSON Merge Patch (RFC 7396) and returns the function that applies it and validates the result. An absent field keeps its value,
     * {@code null} clears an optional field, and any other value replaces the whole field.
     *
     * @throws ProblemException {@code unknown_field}; the function throws {@code invalid_argument}
     */
    public static <T extends Record> UnaryOperator<T> readPatch(ObjectNode patch, Class<T> type) {
        List<JsonField> fields = JsonField.of(type);
        StrictJson.refuseUnknown(patch, fields.stream().map(JsonField::name).collect(Collectors.toSet()));
        return current -> {
            for (JsonField field : fields) {
                if (field.required() && patch.path(field.name()).isNull()) {
                    new Checks()
                            .error("/" + field.name(), "invalid_type", "must not be null")
                            .done();
                }
            }
            ObjectNode merged = RecordJson.write(current);
            merged.setAll(patch);
            return read(merged, type);
        };
    }

    private void object(String path, JsonNode object, Class<?> record) {
        for (JsonField field : JsonField.of(record)) {
            if (object.hasNonNull(field.name()) || field.required()) {
                value(path + "/" + field.name(), object.path(field.name()), field.type());
            }
        }
    }

    /** The value is already bound, so it has the right JSON type. */
    private void value(String path, JsonNode value, JsonType type) {
        if (value.isMissingNode() || value.isNull()) {
            checks.required(path, null);
            return;
        }
        type.annotation(Schema.Immutable.class)
                .ifPresent(rule -> checks.that(false, path, "cannot be changed: " + rule.value()));
        type.annotation(Schema.Range.class)
                .ifPresent(range -> checks.between(path, value.longValue(), range.min(), range.max()));
        type.annotation(Schema.Size.class)
                .ifPresent(size -> size(path, value.size(), size.min(), size.max(), "elements"));
        if (value.isTextual()) {
            string(path, value.textValue(), type);
        } else if (type.raw().isRecord()) {
            object(path, value, type.raw());
        } else if (Collection.class.isAssignableFrom(type.raw())) {
            elements(path, value, type.argument(0));
        } else if (Map.class.isAssignableFrom(type.raw())) {
            value.properties().forEach(entry -> {
                string(path, entry.getKey(), type.argument(0));
                value(path + "/" + entry.getKey(), entry.getValue(), type.argument(1));
            });
        }
    }

    /** Problems in a list of records are reported for each element. A list of scalars has one error, at the list. */
    private void elements(String path, JsonNode list, JsonType element) {
        int before = checks.count();
        boolean records = element.raw().isRecord();
        for (int i = 0; i < list.size() && checks.count() - before < (records ? MAX_ERRORS_PER_LIST : 1); i++) {
            value(records ? path + "/" + i : path, list.get(i), element);
        }
    }

    private void string(String path, String value, JsonType type) {
        type.annotation(Schema.Name.class).ifPresent(name -> checks.name(path, value));
        type.annotation(Schema.ShortName.class).ifPresent(name -> checks.shortName(path, value));
        type.annotation(Schema.Id.class).ifPresent(id -> checks.id(path, value, id.value()));
        type.annotation(Schema.OneOf.class).ifPresent(allowed -> checks.oneOf(path, value, Set.of(allowed.value())));
        if (type.raw().isEnum()) {
            checks.oneOf(path, value, Set.copyOf(RecordJson.enumValues(type.raw())));
        }
        type.annotation(Schema.Text.class).ifPresent(text -> {
            checks.text(path, value, text.max());
            size(path, value.length(), text.min(), Integer.MAX_VALUE, "characters");
            // Only a string of acceptable length is matched, which bounds the work.
            boolean matches = value.length() > text.max()
                    || Pattern.compile(text.pattern()).matcher(value).find();
            checks.that(matches, path, "must match " + text.pattern());
        });
    }

    private void size(String path, int size, int min, int max, String unit) {
        checks.that(size >= min, path, "must have at least " + min + " " + unit)
                .that(size <= max, path, "must have at most " + max + " " + unit);
    }
}
