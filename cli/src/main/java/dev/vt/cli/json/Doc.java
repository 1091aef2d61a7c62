package dev.vt.cli.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A lenient, read-only view of a JSON value. A missing member reads as null, so that the client works with older and
 * newer servers. Values are Map, List, String, Long, java.math.BigDecimal, Boolean or null.
 */
public final class Doc {
    public static final Doc NULL = new Doc(null);

    private final @Nullable Object value;

    public Doc(@Nullable Object value) {
        this.value = value;
    }

    public @Nullable Object value() {
        return value;
    }

    public boolean isNull() {
        return value == null;
    }

    public boolean isObject() {
        return value instanceof Map;
    }

    /**
     * Reads this object as a record. The component {@code nodeId} takes the member {@code node_id}. Members that the record
     * lacks are ignored. A missing member reads as null if the component is {@code @Nullable}, and otherwise as empty, zero
     * or false.
     *
     * <p>A component is a String, a number, a boolean, a {@code @Nullable} Instant, an enum with the constant
     * {@code UNKNOWN}, a record, or a List or Map of these.
     */
    public <R extends Record> R as(Class<R> type) {
        return Records.read(this, type);
    }

    public Doc get(String name) {
        return value instanceof Map<?, ?> map ? new Doc(map.get(name)) : NULL;
    }

    /** Returns the value at a dot-separated path. */
    public Doc at(String path) {
        Doc here = this;
        for (String name : path.split("\\.", -1)) {
            here = here.get(name);
        }
        return here;
    }

    public Optional<String> text() {
        return value == null || value instanceof Map || value instanceof List
                ? Optional.empty()
                : Optional.of(value.toString());
    }

    /** The scalar as text, or the empty string. */
    public String str(String name) {
        return at(name).text().orElse("");
    }

    public long number(String name) {
        return at(name).value instanceof Number n ? n.longValue() : 0;
    }

    public boolean flag(String name) {
        return Boolean.TRUE.equals(at(name).value);
    }

    public List<Doc> items() {
        if (!(value instanceof List<?> list)) {
            return List.of();
        }
        List<Doc> docs = new ArrayList<>(list.size());
        for (Object item : list) {
            docs.add(new Doc(item));
        }
        return docs;
    }

    public List<Doc> list(String name) {
        return at(name).items();
    }

    /** The members in document order; empty for anything but an object. */
    public Map<String, Object> members() {
        if (!(value instanceof Map<?, ?> map)) {
            return Map.of();
        }
        Map<String, Object> members = new java.util.LinkedHashMap<>();
        map.forEach((k, v) -> members.put((String) k, v));
        return members;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Doc doc && Objects.equals(value, doc.value);
    }

    @Override
    public int hashCode() {
        return Objects.hashCode(value);
    }

    @Override
    public String toString() {
        return JsonWriter.line(value);
    }
}
