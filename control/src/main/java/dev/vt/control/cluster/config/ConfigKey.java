package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.vt.control.cluster.config.section.Key;
import dev.vt.kernel.ByteSize;
import dev.vt.kernel.Json;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * One key of the configuration document.
 *
 * @param section the section's name, in snake case
 * @param name the key's name within the section, in snake case with its unit
 * @param component the component of the section's record
 */
record ConfigKey(String section, String name, RecordComponent component, Key rules) {
    private static final int MAX_NUMBERS = 64;
    private static final int MAX_TEXTS = 8;

    /** A validation error. It never quotes the value. */
    record Invalid(String code, String message) {}

    static ConfigKey of(String section, RecordComponent component) {
        Key rules = Objects.requireNonNull(component.getAnnotation(Key.class), "no @Key on " + component);
        String unit =
                component.getType() == ByteSize.class ? "_bytes" : rules.unit().suffix();
        return new ConfigKey(section, snake(component.getName()) + unit, component, rules);
    }

    static String snake(String name) {
        return name.replaceAll("([a-z0-9])([A-Z])", "$1_$2").toLowerCase(Locale.ROOT);
    }

    /** Returns why the key has no effect; empty if it has one. */
    Optional<String> noEffect() {
        return Optional.of(rules.noEffect()).filter(reason -> !reason.isEmpty());
    }

    /** Returns the full name, such as {@code detection.suspect_after_seconds}. */
    String path() {
        return section + "." + name;
    }

    /** Returns this key's value in a document; a missing node if it has none. */
    JsonNode in(JsonNode document) {
        return document.path(section).path(name);
    }

    private Class<?> type() {
        return component.getType();
    }

    JsonNode defaultValue() {
        if (type() == boolean.class) {
            return BooleanNode.valueOf(rules.value() == 1);
        }
        if (type() == String.class) {
            return TextNode.valueOf(rules.words()[0]);
        }
        if (type() == List.class) {
            ArrayNode words = Json.array();
            for (String word : rules.words()) {
                words.add(word);
            }
            return words;
        }
        return LongNode.valueOf(rules.value());
    }

    /** Validates a value. Returns empty if it is valid. */
    Optional<Invalid> validate(JsonNode value) {
        if (type() == boolean.class) {
            return value.isBoolean() ? Optional.empty() : wrongType("true or false");
        }
        if (type() == String.class && !rules.form().isEmpty()) {
            return value.isTextual() && value.asText().matches(rules.form())
                    ? Optional.empty()
                    : Optional.of(new Invalid("not_allowed", "must be a string that matches " + rules.form()));
        }
        if (type() == String.class) {
            return value.isTextual() ? word(value) : wrongType("one of " + words());
        }
        if (type() == List.class) {
            if (!value.isArray()) {
                return wrongType(
                        hasNumbers()
                                ? "a list of integers"
                                : rules.form().isEmpty() ? "a list of " + words() : "a list of strings");
            }
            return hasNumbers() ? numbers(value) : list(value);
        }
        if (!value.isIntegralNumber()) {
            return wrongType("an integer");
        }
        boolean inRange =
                value.canConvertToLong() && value.longValue() >= rules.min() && value.longValue() <= rules.max();
        return inRange
                ? Optional.empty()
                : Optional.of(new Invalid("out_of_range", "must be from " + rules.min() + " to " + rules.max()));
    }

    private Optional<Invalid> word(JsonNode value) {
        return words().contains(value.asText())
                ? Optional.empty()
                : Optional.of(new Invalid("not_allowed", "must be one of " + words()));
    }

    private Optional<Invalid> list(JsonNode values) {
        if (!rules.form().isEmpty()) {
            return texts(values);
        }
        Set<String> seen = new HashSet<>();
        for (JsonNode value : values) {
            if (!value.isTextual() || !words().contains(value.asText()) || !seen.add(value.asText())) {
                return Optional.of(new Invalid("not_allowed", "may contain only " + words() + ", each at most once"));
            }
        }
        return seen.isEmpty() ? Optional.of(new Invalid("not_allowed", "must not be empty")) : Optional.empty();
    }

    /**
     * Validates a list of strings, which may be empty. The text before the first {@code =} is the entry's name and must
     * be unique.
     */
    private Optional<Invalid> texts(JsonNode values) {
        Set<String> names = new HashSet<>();
        for (JsonNode value : values) {
            boolean fits = value.isTextual() && value.asText().matches(rules.form());
            if (!fits || !names.add(value.asText().replaceFirst("=.*$", "")) || names.size() > MAX_TEXTS) {
                return Optional.of(new Invalid(
                        "not_allowed",
                        "must contain at most " + MAX_TEXTS + " distinct strings that match " + rules.form()));
            }
        }
        return Optional.empty();
    }

    private boolean hasNumbers() {
        return component.getGenericType() instanceof ParameterizedType list
                && list.getActualTypeArguments()[0] == Integer.class;
    }

    /** Validates a list of integers, which may be empty. */
    private Optional<Invalid> numbers(JsonNode values) {
        Set<Integer> seen = new HashSet<>();
        for (JsonNode value : values) {
            boolean inRange = value.isIntegralNumber()
                    && value.canConvertToInt()
                    && value.intValue() >= rules.min()
                    && value.intValue() <= rules.max();
            if (!inRange || !seen.add(value.intValue()) || seen.size() > MAX_NUMBERS) {
                return Optional.of(new Invalid(
                        "not_allowed",
                        "must contain at most " + MAX_NUMBERS + " distinct integers from " + rules.min() + " to "
                                + rules.max()));
            }
        }
        return Optional.empty();
    }

    private Set<String> words() {
        return new TreeSet<>(List.of(rules.oneOf()));
    }

    private static Optional<Invalid> wrongType(String wanted) {
        return Optional.of(new Invalid("invalid_type", "must be " + wanted));
    }

    /** Converts a validated JSON value to the component's type. */
    Object value(JsonNode json) {
        if (type() == boolean.class) {
            return json.booleanValue();
        }
        if (type() == String.class) {
            return json.textValue();
        }
        if (type() == List.class && hasNumbers()) {
            List<Integer> numbers = new ArrayList<>();
            json.forEach(number -> numbers.add(number.intValue()));
            return numbers;
        }
        if (type() == List.class) {
            List<String> words = new ArrayList<>();
            json.forEach(word -> words.add(word.textValue()));
            return words;
        }
        if (type() == Duration.class) {
            return Duration.ofMillis(
                    Math.multiplyExact(json.longValue(), rules.unit().millis()));
        }
        if (type() == ByteSize.class) {
            return new ByteSize(json.longValue());
        }
        return json.intValue();
    }

    /** Returns this key's value in a configuration. */
    Object read(ClusterConfig config) {
        try {
            for (RecordComponent holder : ClusterConfig.class.getRecordComponents()) {
                if (snake(holder.getName()).equals(section)) {
                    return component.getAccessor().invoke(holder.getAccessor().invoke(config));
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + path(), e);
        }
        throw new IllegalStateException("no section " + section);
    }
}
