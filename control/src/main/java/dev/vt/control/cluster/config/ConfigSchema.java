package dev.vt.control.cluster.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.kernel.NearestName;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives the configuration keys from the sections of {@link ClusterConfig}, and converts documents to records. Pure.
 */
final class ConfigSchema {
    /**
     * An error in a document.
     *
     * @param code {@code unknown_key}, {@code invalid_type}, {@code out_of_range}, {@code not_allowed} or
     *     {@code conflict}
     * @param path the key's path
     * @param nearest the known key most similar to an unknown one
     */
    record Violation(
            String code,
            String path,
            String message,
            @Nullable String nearest) {
        /** Returns the form used in an error response's {@code details.errors[]}. */
        Map<String, Object> details() {
            Map<String, Object> out = new LinkedHashMap<>();
            out.put("code", code);
            out.put("path", path);
            out.put("message", message);
            if (nearest != null) {
                out.put("nearest", nearest);
            }
            return out;
        }
    }

    /** The result of parsing a document: a configuration, or all of its violations. */
    sealed interface Reading {
        /**
         * A valid document.
         *
         * @param document the document with all defaults filled in
         */
        record Valid(ObjectNode document, ClusterConfig config) implements Reading {}

        record Invalid(List<Violation> violations) implements Reading {
            public Invalid {
                violations = List.copyOf(violations);
            }
        }
    }

    /** The keys of each section, in declaration order. */
    private static final Map<String, List<ConfigKey>> SECTIONS = sections();

    private ConfigSchema() {}

    private static Map<String, List<ConfigKey>> sections() {
        Map<String, List<ConfigKey>> out = new LinkedHashMap<>();
        for (RecordComponent section : ClusterConfig.class.getRecordComponents()) {
            String name = ConfigKey.snake(section.getName());
            out.put(
                    name,
                    Stream.of(section.getType().getRecordComponents())
                            .map(component -> ConfigKey.of(name, component))
                            .toList());
        }
        return out;
    }

    /** Returns all keys, in declaration order. */
    static List<ConfigKey> keys() {
        return SECTIONS.values().stream().flatMap(List::stream).toList();
    }

    static ClusterConfig defaults() {
        return build(complete(Json.object()));
    }

    /** Parses and validates a document, reporting all violations together. */
    static Reading read(JsonNode document) {
        List<Violation> violations = new ArrayList<>();
        document.properties().forEach(section -> checkSection(section.getKey(), section.getValue(), violations));
        if (!violations.isEmpty()) {
            violations.sort(Comparator.comparing(Violation::path));
            return new Reading.Invalid(violations);
        }
        ObjectNode complete = complete(document);
        ClusterConfig config = build(complete);
        violations.addAll(ConfigRules.violations(config));
        return violations.isEmpty() ? new Reading.Valid(complete, config) : new Reading.Invalid(violations);
    }

    private static void checkSection(String section, JsonNode members, List<Violation> violations) {
        List<ConfigKey> keys = SECTIONS.get(section);
        if (keys == null) {
            violations.add(unknown(
                    section, section, SECTIONS.keySet().stream().sorted().toList(), ""));
        } else if (!members.isObject()) {
            violations.add(new Violation("invalid_type", section, "must be an object", null));
        } else {
            members.properties().forEach(member -> {
                ConfigKey key = keys.stream()
                        .filter(k -> k.name().equals(member.getKey()))
                        .findFirst()
                        .orElse(null);
                if (key == null) {
                    List<String> known =
                            keys.stream().map(ConfigKey::name).sorted().toList();
                    violations.add(unknown(section + "." + member.getKey(), member.getKey(), known, section + "."));
                } else {
                    key.validate(member.getValue())
                            .ifPresent(wrong ->
                                    violations.add(new Violation(wrong.code(), key.path(), wrong.message(), null)));
                }
            });
        }
    }

    private static Violation unknown(String path, String name, List<String> known, String prefix) {
        String nearest = NearestName.of(name, known).map(n -> prefix + n).orElse(null);
        String shown = path.length() > 128 ? path.substring(0, 128) + "…" : path;
        return new Violation(
                "unknown_key",
                shown,
                nearest == null ? "is not a known key" : "is not a known key; did you mean " + nearest + "?",
                nearest);
    }

    /** Returns the document with this version's defaults for missing keys, and without unknown keys. */
    static ObjectNode complete(JsonNode document) {
        ObjectNode out = Json.object();
        SECTIONS.forEach((section, keys) -> {
            ObjectNode members = out.putObject(section);
            for (ConfigKey key : keys) {
                JsonNode given = document.path(section).path(key.name());
                members.set(key.name(), given.isMissingNode() ? key.defaultValue() : given);
            }
        });
        return out;
    }

    /**
     * Parses a stored document, which some version of vt has validated. Keys and values that this version does not
     * understand are ignored, so it never fails on a document from the log.
     */
    static ClusterConfig lenient(JsonNode document) {
        ObjectNode known = complete(document);
        for (ConfigKey key : keys()) {
            ObjectNode section = (ObjectNode) known.get(key.section());
            if (key.validate(section.get(key.name())).isPresent()) {
                section.set(key.name(), key.defaultValue());
            }
        }
        return build(known);
    }

    /** Returns the values by path, such as {@code raft.desired_voters}. */
    static SortedMap<String, JsonNode> flat(JsonNode document) {
        SortedMap<String, JsonNode> out = new TreeMap<>();
        document.properties()
                .forEach(section -> section.getValue()
                        .properties()
                        .forEach(member -> out.put(section.getKey() + "." + member.getKey(), member.getValue())));
        return out;
    }

    private static ClusterConfig build(ObjectNode complete) {
        RecordComponent[] sections = ClusterConfig.class.getRecordComponents();
        Object[] values = new Object[sections.length];
        for (int i = 0; i < sections.length; i++) {
            String name = ConfigKey.snake(sections[i].getName());
            Object[] members = SECTIONS.getOrDefault(name, List.of()).stream()
                    .map(key -> key.value(complete.path(name).path(key.name())))
                    .toArray();
            values[i] = construct(sections[i].getType(), members);
        }
        return (ClusterConfig) construct(ClusterConfig.class, values);
    }

    private static Object construct(Class<?> type, Object[] values) {
        try {
            Constructor<?> canonical = type.getDeclaredConstructor(Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new));
            return canonical.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("not a record of configuration: " + type.getName(), e);
        }
    }
}
