package dev.vt.cli.launch.convert;

import dev.vt.cli.json.JsonWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys of one table of the manifest, in the order in which they were set. */
final class TomlTable {
    /** What a multi-line literal string cannot hold. */
    private static final Pattern NOT_VERBATIM = Pattern.compile("'''|'\\z|[\\p{Cntrl}&&[^\\n\\t]]");

    private final Map<String, Object> values = new LinkedHashMap<>();

    /** @param value a string, number, boolean or list of strings; an empty list or Optional sets nothing */
    TomlTable set(String key, Object value) {
        if (value instanceof Optional<?> optional) {
            optional.ifPresent(present -> set(key, present));
        } else if (!List.of().equals(value)) {
            values.put(key, value);
        }
        return this;
    }

    /** Sets a list, even an empty one. */
    void setList(String key, List<String> items) {
        values.put(key, items);
    }

    @Nullable
    Object get(String key) {
        return values.get(key);
    }

    void rename(String key, String newKey) {
        set(newKey, Optional.ofNullable(values.remove(key)));
    }

    boolean isEmpty() {
        return values.isEmpty();
    }

    /** Returns the table after a blank line and its header; nothing if it has no keys. */
    String render(String header) {
        StringBuilder out = new StringBuilder();
        values.forEach((key, value) -> out.append(key.matches("[A-Za-z0-9_-]+") ? key : literal(key))
                .append(" = ")
                .append(literal(value))
                .append('\n'));
        return values.isEmpty() ? "" : "\n" + header + "\n" + out;
    }

    private static String literal(Object value) {
        return switch (value) {
            case String text
            when text.contains("\n") && !NOT_VERBATIM.matcher(text).find() -> "'''\n" + text + "'''";
            // Apart from DEL, a JSON string is also a TOML string.
            case String text -> JsonWriter.line(text).replace("\u007f", "\\u007f");
            case List<?> list -> list.stream().map(TomlTable::literal).collect(Collectors.joining(", ", "[", "]"));
            default -> value.toString();
        };
    }
}
