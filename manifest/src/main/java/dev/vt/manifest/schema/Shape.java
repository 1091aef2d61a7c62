package dev.vt.manifest.schema;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The type and constraints of a manifest value. */
public sealed interface Shape {
    /**
     * A table with known keys.
     *
     * @param keys in the order that {@code fmt} writes them
     * @param refused keys of the base table that an environment cannot override; reported as {@code E_OVERRIDE}
     */
    record TableShape(List<KnownKey> keys, List<String> refused) implements Shape {
        public TableShape {
            keys = List.copyOf(keys);
            refused = List.copyOf(refused);
        }

        public Optional<KnownKey> key(String name) {
            return keys.stream().filter(key -> key.name().equals(name)).findFirst();
        }
    }

    /**
     * A table with user-defined keys.
     *
     * @param what what a key names, for messages
     * @param name the pattern that keys must match
     * @param min the minimum number of entries; fewer are reported as {@code E_NO_PROCESS}, because only
     *     {@code processes} has a minimum
     * @param max the maximum number of entries
     */
    record MapShape(String what, Pattern name, Shape value, int min, int max) implements Shape {}

    record ListShape(Shape element, int min, int max) implements Shape {}

    /**
     * A string.
     *
     * @param form the pattern to match, or null for any string
     * @param formCode reported if {@code form} does not match
     * @param expectation completes "must be …"
     */
    record TextShape(int minLength, int maxLength, @Nullable Pattern form, String formCode, String expectation)
            implements Shape {}

    /**
     * One of a fixed set of strings. {@code unsupported} maps known but unsupported values to a suggested alternative.
     */
    record ChoiceShape(List<String> values, Map<String, String> unsupported) implements Shape {
        public ChoiceShape {
            values = List.copyOf(values);
            unsupported = new LinkedHashMap<>(unsupported);
        }
    }

    record IntegerShape(long min, long max) implements Shape {}

    /** A number with at most three decimal places, stored in thousandths under {@code <key>_millis}. */
    record MillisShape(BigDecimal min, BigDecimal max) implements Shape {}

    record FlagShape() implements Shape {}

    /** A size such as {@code 512Mi} or {@code 1.5gb}, stored in bytes under {@code <key>_bytes}. */
    record SizeShape(long minBytes) implements Shape {
        public static final Pattern FORM =
                Pattern.compile("((?:0|[1-9][0-9]{0,8})(?:\\.[0-9]{1,3})?) ?([MmGgTt])[Ii]?[Bb]?");
    }

    /** A reference to a declared port by name or number, stored as a number. */
    record PortShape() implements Shape {}

    /**
     * A key of a table.
     *
     * @param absentCode reported if the key is missing; null if the key is optional
     * @param defaultValue in JSON form (sizes in bytes), or null; {@code Map.of()} for a table fills in the defaults of
     *     its keys
     * @param unsupported the suggested alternative if the key is known but not supported, otherwise null
     * @param inGroupHash for a key of a process, whether its value is an input of {@code group_spec_hash}
     */
    record KnownKey(
            String name,
            Shape shape,
            @Nullable String absentCode,
            @Nullable Object defaultValue,
            @Nullable String unsupported,
            String meaning,
            boolean inGroupHash) {
        KnownKey mandatory() {
            return mandatory("E_MISSING_KEY");
        }

        KnownKey mandatory(String code) {
            return new KnownKey(name, shape, code, defaultValue, unsupported, meaning, inGroupHash);
        }

        KnownKey or(Object value) {
            return new KnownKey(name, shape, absentCode, value, unsupported, meaning, inGroupHash);
        }

        /** Marks a key of a process that does not define its instances, or that the hash covers in another way. */
        KnownKey outsideGroupHash() {
            return new KnownKey(name, shape, absentCode, defaultValue, unsupported, meaning, false);
        }

        /** Returns this key for use in an override, where nothing is required and no defaults are filled in. */
        KnownKey partial() {
            return new KnownKey(name, partial(shape), null, null, unsupported, meaning, inGroupHash);
        }

        private static Shape partial(Shape shape) {
            return shape instanceof TableShape table
                    ? new TableShape(
                            table.keys().stream().map(KnownKey::partial).toList(), table.refused())
                    : shape;
        }

        /** Whether the key is a number of seconds, which may also be written as a duration such as {@code "5m"}. */
        public boolean isDuration() {
            return name.endsWith("_seconds") || name.endsWith("_after");
        }

        /** Returns the name in normalized JSON, which includes the unit. */
        public String jsonName() {
            return switch (shape) {
                case SizeShape size -> name + "_bytes";
                case MillisShape millis -> name + "_millis";
                case TableShape s -> name;
                case MapShape s -> name;
                case ListShape s -> name;
                case TextShape s -> name;
                case ChoiceShape s -> name;
                case IntegerShape s -> name;
                case FlagShape s -> name;
                case PortShape s -> name;
            };
        }
    }
}
