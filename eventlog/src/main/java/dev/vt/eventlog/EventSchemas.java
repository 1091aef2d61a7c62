package dev.vt.eventlog;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The registry of event types and versions, with the closed JSON Schema of each payload and the upcasts from old
 * versions.
 * Features fill it at start-up; it is immutable afterwards.
 *
 * <pre>
 * EventSchemas schemas = EventSchemas.builder()
 *         .resource(Envs.class, "env.events.json")   // {"env.created@1": {"type": "object", …}, "env.deleted@1": {…}}
 *         .upcast("env.created", 1, payload -> payload.put("protected", false))
 *         .build();
 * </pre>
 */
public final class EventSchemas {
    private final Map<String, SortedMap<Integer, PayloadSchema>> byType;
    private final Map<String, SortedMap<Integer, UnaryOperator<ObjectNode>>> upcasts;
    private final Map<String, Integer> levels;
    private final Set<String> closed;
    private final int openLevel;

    private EventSchemas(Builder builder) {
        this.byType = Map.copyOf(builder.byType);
        this.upcasts = Map.copyOf(builder.upcasts);
        this.levels = Map.copyOf(builder.levels);
        this.closed = Set.copyOf(builder.closed);
        this.openLevel = builder.openLevel;
    }

    public static Builder builder() {
        return new Builder();
    }

    /** Whether this program can read the version, directly or by upcasting it. */
    public boolean knows(String type, int version) {
        SortedMap<Integer, PayloadSchema> versions = byType.get(type);
        return versions != null && versions.containsKey(version);
    }

    /**
     * Returns the lowest feature level at which the version may be written: its entry in {@code $levels} or 1, and at
     * least the open level for a new event.
     */
    public int level(String type, int version) {
        String event = type + "@" + version;
        int least = closed.contains(event) ? 1 : openLevel;
        return Math.max(least, levels.getOrDefault(event, 1));
    }

    /** Returns why the event is invalid; empty if it is valid. The message names the path, never the value. */
    public Optional<String> problem(NewEvent event) {
        SortedMap<Integer, PayloadSchema> versions = byType.get(event.type());
        PayloadSchema schema = versions == null ? null : versions.get(event.version());
        if (schema == null) {
            return Optional.of("unknown event " + event.type() + "@" + event.version());
        }
        if (!event.type().startsWith(event.aggregate().type() + ".")) {
            return Optional.of(event.type() + " on a " + event.aggregate().type());
        }
        String problem = schema.problem(event.payload());
        return problem == null ? Optional.empty() : Optional.of(event.type() + ": payload" + problem);
    }

    /** Upcasts the event to the latest version of its type, which is the one that projections see. */
    public StoredEvent lift(StoredEvent event) {
        SortedMap<Integer, UnaryOperator<ObjectNode>> steps = upcasts.get(event.type());
        if (steps == null || event.version() > steps.lastKey()) {
            return event;
        }
        ObjectNode payload = event.payload();
        int version = event.version();
        for (UnaryOperator<ObjectNode> step : steps.tailMap(version).values()) {
            payload = step.apply(payload.deepCopy());
            version++;
        }
        return new StoredEvent(
                event.eventId(),
                event.occurredAt(),
                event.aggregate(),
                event.aggregateSeq(),
                event.type(),
                version,
                event.actor(),
                event.owner(),
                event.requestId(),
                event.batchId(),
                event.batchIndex(),
                event.idempotencyKey(),
                event.correlationId(),
                event.causationId(),
                payload,
                event.chainHash());
    }

    /** All types with their versions, sorted; for catalogues and coverage tests. */
    public SortedMap<String, SortedMap<Integer, Boolean>> catalogue() {
        SortedMap<String, SortedMap<Integer, Boolean>> all = new TreeMap<>();
        byType.forEach((type, versions) -> {
            SortedMap<Integer, Boolean> out = new TreeMap<>();
            versions.keySet().forEach(version -> out.put(version, version.equals(versions.lastKey())));
            all.put(type, out);
        });
        return all;
    }

    /** Collects schemas and upcasts, and rejects duplicates. Not thread-safe. */
    public static final class Builder {
        private final Map<String, SortedMap<Integer, PayloadSchema>> byType = new TreeMap<>();
        private final Map<String, SortedMap<Integer, UnaryOperator<ObjectNode>>> upcasts = new TreeMap<>();
        private final Map<String, Integer> levels = new TreeMap<>();
        private Set<String> closed = Set.of();
        private int openLevel = 1;

        private Builder() {}

        /**
         * Sets the feature level that is required to write any {@code <type>@<version>} that is not in {@code before}.
         */
        public Builder openLevel(int level, Set<String> before) {
            openLevel = level;
            closed = Set.copyOf(before);
            return this;
        }

        /**
         * Reads a resource in the package of {@code anchor}. It is a JSON object that maps {@code <type>@<version>} to
         * a schema, with optional shared {@code $defs} and {@code $levels}: {@code {"env.created@2": 3}} means that the
         * version requires feature level 3.
         */
        public Builder resource(Class<?> anchor, String name) {
            try (InputStream in = anchor.getResourceAsStream(name)) {
                if (in == null) {
                    throw new IllegalArgumentException("no resource " + name + " beside " + anchor.getName());
                }
                return document(Json.parse(in.readAllBytes()));
            } catch (IOException e) {
                throw new IllegalArgumentException("could not read resource " + name, e);
            }
        }

        /** Like {@link #resource}, from a parsed document. */
        public Builder document(JsonNode document) {
            document.path("$levels").properties().forEach(entry -> {
                int level = entry.getValue().asInt();
                if (level < 1 || !document.has(entry.getKey()) || levels.put(entry.getKey(), level) != null) {
                    throw new IllegalArgumentException("invalid or duplicate entry in $levels: " + entry.getKey());
                }
            });
            document.properties().forEach(entry -> {
                String key = entry.getKey();
                if (key.startsWith("$")) {
                    return;
                }
                int at = key.lastIndexOf('@');
                if (at < 0) {
                    throw new IllegalArgumentException("not <type>@<version>: " + key);
                }
                add(key.substring(0, at), Integer.parseInt(key.substring(at + 1)), entry.getValue(), document);
            });
            return this;
        }

        /** One type and version with a schema of its own. */
        public Builder add(String type, int version, JsonNode schema) {
            return add(type, version, schema, schema);
        }

        private Builder add(String type, int version, JsonNode schema, JsonNode root) {
            if (!type.matches("[a-z][a-z0-9_]*\\.[a-z][a-z0-9_]*") || version < 1) {
                throw new IllegalArgumentException("not an event type and version: " + type + "@" + version);
            }
            PayloadSchema compiled;
            try {
                compiled = PayloadSchema.compile(schema, root);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("schema of " + type + "@" + version + ": " + e.getMessage(), e);
            }
            if (byType.computeIfAbsent(type, t -> new TreeMap<>()).put(version, compiled) != null) {
                throw new IllegalArgumentException("two schemas of " + type + "@" + version);
            }
            return this;
        }

        /**
         * Adds a pure function from {@code version} to the next. It receives a copy and may modify it. Upcasts are
         * never removed, because old events stay in the log.
         */
        public Builder upcast(String type, int version, UnaryOperator<ObjectNode> step) {
            if (upcasts.computeIfAbsent(type, t -> new TreeMap<>()).put(version, step) != null) {
                throw new IllegalArgumentException("two upcasts of " + type + "@" + version);
            }
            return this;
        }

        /** @throws IllegalArgumentException if a step between two versions is missing */
        public EventSchemas build() {
            byType.forEach((type, versions) -> {
                for (int version = versions.firstKey(); version < versions.lastKey(); version++) {
                    if (!upcasts.getOrDefault(type, new TreeMap<>()).containsKey(version)) {
                        throw new IllegalArgumentException("no step from " + type + "@" + version + " to the next");
                    }
                }
            });
            return new EventSchemas(this);
        }
    }
}
