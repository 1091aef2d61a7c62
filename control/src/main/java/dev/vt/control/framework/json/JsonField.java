package dev.vt.control.framework.json;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One field of the JSON object that represents a record.
 *
 * @param required the field is always present
 * @param writesNull the field may have the value {@code null}
 */
public record JsonField(String name, JsonType type, boolean required, boolean writesNull) {
    private static final ClassValue<List<JsonField>> FIELDS = new ClassValue<>() {
        @Override
        protected List<JsonField> computeValue(Class<?> record) {
            List<JsonField> fields = new ArrayList<>();
            for (RecordComponent component : record.getRecordComponents()) {
                if (component.getAccessor().isAnnotationPresent(JsonUnwrapped.class)) {
                    fields.addAll(of(component.getType()));
                } else if (!component.getAccessor().isAnnotationPresent(JsonIgnore.class)) {
                    fields.add(of(component));
                }
            }
            return List.copyOf(fields);
        }
    };

    /** Returns the fields of a record in declaration order, including those of unwrapped components. */
    public static List<JsonField> of(Class<?> record) {
        return FIELDS.get(record);
    }

    private static JsonField of(RecordComponent component) {
        // Jackson's annotations cannot target a component; the compiler copies them to the accessor.
        Method accessor = component.getAccessor();
        JsonProperty renamed = accessor.getAnnotation(JsonProperty.class);
        String name = renamed != null
                ? renamed.value()
                : PropertyNamingStrategies.SnakeCaseStrategy.INSTANCE.translate(component.getName());
        JsonType type = new JsonType(component.getAnnotatedType(), component);
        boolean nullable = type.has(Nullable.class);
        boolean omitEmpty = type.has(Schema.OmitEmpty.class);
        if (nullable && omitEmpty) {
            throw new IllegalArgumentException(component.getDeclaringRecord().getName() + "." + component.getName()
                    + ": @OmitEmpty never reads null; use @JsonInclude(NON_EMPTY) on a @Nullable component");
        }
        JsonInclude include = accessor.getAnnotation(JsonInclude.class);
        boolean writesNull = nullable && include != null && include.value() == JsonInclude.Include.ALWAYS;
        return new JsonField(name, type, writesNull || !(nullable || omitEmpty), writesNull);
    }
}
