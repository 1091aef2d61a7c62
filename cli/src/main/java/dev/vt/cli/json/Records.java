package dev.vt.cli.json;

import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Fills records from JSON values; see {@link Doc#as}. Jackson's data binding is not used, because loading it would slow
 * down every short command.
 */
final class Records {
    private Records() {}

    static <R extends Record> R read(Doc doc, Class<R> type) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        @Nullable Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = value(doc.get(memberName(components[i].getName())), components[i].getAnnotatedType());
        }
        try {
            Constructor<R> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the response as " + type.getName(), e);
        }
    }

    private static String memberName(String component) {
        return component.replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
    }

    private static @Nullable Object value(Doc doc, AnnotatedType declared) {
        boolean nullable = declared.isAnnotationPresent(Nullable.class);
        if (nullable && doc.isNull()) {
            return null;
        }
        if (declared instanceof AnnotatedParameterizedType generic) {
            return collection(doc, generic);
        }
        Class<?> type = (Class<?>) declared.getType();
        Number number = doc.value() instanceof Number given ? given : BigDecimal.ZERO;
        if (type == Doc.class) {
            return doc;
        } else if (type == String.class) {
            return doc.text().orElse("");
        } else if (type == long.class || type == Long.class) {
            return number.longValue();
        } else if (type == int.class || type == Integer.class) {
            return number.intValue();
        } else if (type == double.class || type == Double.class) {
            return number.doubleValue();
        } else if (type == boolean.class || type == Boolean.class) {
            return Boolean.TRUE.equals(doc.value());
        } else if (type == Instant.class && nullable) {
            return doc.text().map(Instant::parse).orElse(null);
        } else if (type.isEnum()) {
            return constant(doc.text().orElse(""), type);
        } else if (type.isRecord()) {
            return read(doc, type.asSubclass(Record.class));
        }
        throw new IllegalStateException("a response record cannot have a component of type " + declared);
    }

    private static Object collection(Doc doc, AnnotatedParameterizedType declared) {
        AnnotatedType[] arguments = declared.getAnnotatedActualTypeArguments();
        AnnotatedType element = arguments[arguments.length - 1];
        Object type = ((ParameterizedType) declared.getType()).getRawType();
        if (type.equals(List.class)) {
            return doc.items().stream().map(item -> value(item, element)).toList();
        } else if (type.equals(Map.class)) {
            Map<String, @Nullable Object> members = new LinkedHashMap<>();
            doc.members().forEach((name, member) -> members.put(name, value(new Doc(member), element)));
            return Collections.unmodifiableMap(members);
        }
        throw new IllegalStateException("a response record cannot have a component of type " + declared);
    }

    /** A newer server may send a value that this client does not know, so every enum needs the constant UNKNOWN. */
    private static Object constant(String text, Class<?> type) {
        Map<String, Object> constants = new LinkedHashMap<>();
        for (Object constant : type.getEnumConstants()) {
            constants.put(((Enum<?>) constant).name(), constant);
        }
        Object unknown = constants.get("UNKNOWN");
        if (unknown == null) {
            throw new IllegalStateException(type.getName() + " needs the constant UNKNOWN");
        }
        return constants.getOrDefault(text.toUpperCase(Locale.ROOT), unknown);
    }
}
