package dev.vt.cli.launch.convert;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A table of the source file. A key counts as used once its value was converted, so a value of an unexpected type or form
 * is reported like an unknown key.
 */
final class Section {
    private final String path;
    private final Map<String, @Nullable Object> values = new LinkedHashMap<>();
    private final Set<String> used = new HashSet<>();
    private final Map<String, List<Section>> children = new LinkedHashMap<>();

    Section(String path, Map<?, ?> values) {
        this.path = path;
        values.forEach((key, value) -> this.values.put(String.valueOf(key), value));
    }

    String path(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }

    List<String> keys() {
        return List.copyOf(values.keySet());
    }

    /** Returns the value without marking the key as used. */
    @Nullable
    Object peek(String key) {
        return values.get(key);
    }

    /** Marks keys as used: they were handled in another way, or have no effect that could be lost. */
    void use(String... keys) {
        used.addAll(List.of(keys));
    }

    /** Converts a string, number or boolean. */
    <T> Optional<T> scalar(String key, Function<String, Optional<T>> convert) {
        Object value = values.get(key);
        Optional<T> result = isScalar(value) ? convert.apply(String.valueOf(value)) : Optional.empty();
        result.ifPresent(converted -> use(key));
        return result;
    }

    /** Like {@link #scalar}, but a value that cannot be converted is an error. */
    <T> Optional<T> strict(String key, Function<String, Optional<T>> convert, String expected) {
        Optional<T> result = scalar(key, convert);
        if (result.isEmpty() && values.get(key) != null && withheld(key).isEmpty()) {
            throw SourceFile.invalid(path(key) + " must be " + expected);
        }
        return result;
    }

    Optional<String> matching(String key, String pattern, String expected) {
        return strict(key, text -> Optional.of(text).filter(_ -> text.matches(pattern)), expected);
    }

    Optional<String> text(String key) {
        return scalar(key, Optional::of);
    }

    /** Returns a list of scalars, or a single scalar as a list. */
    List<String> texts(String key) {
        if (values.get(key) instanceof List<?> list && list.stream().allMatch(Section::isScalar)) {
            use(key);
            return list.stream().map(String::valueOf).toList();
        }
        return text(key).stream().toList();
    }

    /** Returns the entries of a list, which the caller converts or reports. */
    List<?> items(String key) {
        if (values.get(key) instanceof List<?> items) {
            use(key);
            return items.stream().filter(Objects::nonNull).toList();
        }
        return List.of();
    }

    /** Returns why the value, or an entry of its list, cannot be used. */
    Optional<Withheld> withheld(String key) {
        Object value = values.get(key);
        Stream<?> parts = value instanceof List<?> list ? list.stream() : Stream.ofNullable(value);
        return parts.filter(Withheld.class::isInstance)
                .map(Withheld.class::cast)
                .findFirst();
    }

    /** Returns the table, which is empty if the key is missing. */
    Section table(String key) {
        List<Section> tables = tables(key);
        return tables.size() == 1 ? tables.getFirst() : new Section(path(key), Map.of());
    }

    /** Returns an array of tables, or a single table as a list. */
    List<Section> tables(String key) {
        return children.computeIfAbsent(key, name -> {
            List<Section> tables = new ArrayList<>();
            if (values.get(key) instanceof Map<?, ?> map) {
                tables.add(new Section(path(key), map));
            } else if (values.get(key) instanceof List<?> list && list.stream().allMatch(Map.class::isInstance)) {
                list.forEach(item -> tables.add(new Section(path(key) + "[" + tables.size() + "]", (Map<?, ?>) item)));
            } else {
                return tables;
            }
            use(key);
            return tables;
        });
    }

    /** Reports each key that was not used, in file order, with its path and the reason if its value is withheld. */
    void forEachUnused(BiConsumer<String, Optional<Withheld>> report) {
        for (String key : values.keySet()) {
            if (!used.contains(key) && values.get(key) != null && !key.startsWith("x-")) {
                report.accept(path(key), withheld(key));
            }
            children.getOrDefault(key, List.of()).forEach(child -> child.forEachUnused(report));
        }
    }

    /** Marks the whole table as used, because the caller reports it as one item. */
    void useAll() {
        used.addAll(values.keySet());
        children.values().forEach(tables -> tables.forEach(Section::useAll));
    }

    private static boolean isScalar(@Nullable Object value) {
        return value instanceof String || value instanceof Number || value instanceof Boolean;
    }
}
