package dev.vt.manifest.toml;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A TOML value with the location of its key, or of the value itself in an array. */
public sealed interface TomlNode {
    Place at();

    /**
     * The location of a value in the source.
     *
     * @param path for example {@code processes.web.ports[0].internal}; empty for the document
     * @param line 1-based
     * @param column 1-based, in characters
     */
    record Place(String path, int line, int column) {
        /** The path of a key below this one; keys that are not bare are quoted. */
        public String child(String key) {
            return TomlPaths.child(path, key);
        }
    }

    /** A table, with its entries in source order. */
    record Table(Place at, Map<String, TomlNode> entries) implements TomlNode {
        public Table {
            entries = Collections.unmodifiableMap(new LinkedHashMap<>(entries));
        }
    }

    record Array(Place at, List<TomlNode> items) implements TomlNode {
        public Array {
            items = List.copyOf(items);
        }
    }

    record Text(Place at, String value) implements TomlNode {}

    record Whole(Place at, long value) implements TomlNode {}

    record Fraction(Place at, BigDecimal value) implements TomlNode {}

    record Flag(Place at, boolean value) implements TomlNode {}

    /** A value that no manifest key accepts: a date, time, infinity or NaN. {@code text} is its TOML form. */
    record Other(Place at, String text) implements TomlNode {}

    /** Returns the name of this value's type, for messages. */
    default String kind() {
        return switch (this) {
            case Table table -> "a table";
            case Array array -> "an array";
            case Text text -> "a string";
            case Whole whole -> "an integer";
            case Fraction fraction -> "a number";
            case Flag flag -> "a boolean";
            case Other other -> "a date, a time or a special number";
        };
    }
}
