package dev.vt.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.manifest.schema.ManifestSchema;
import dev.vt.manifest.schema.Shape;
import dev.vt.manifest.schema.Shape.KnownKey;
import dev.vt.manifest.schema.Shape.ListShape;
import dev.vt.manifest.schema.Shape.MapShape;
import dev.vt.manifest.schema.Shape.MillisShape;
import dev.vt.manifest.schema.Shape.SizeShape;
import dev.vt.manifest.schema.Shape.TableShape;
import dev.vt.manifest.toml.TomlNode;
import dev.vt.manifest.toml.TomlNode.Array;
import dev.vt.manifest.toml.TomlNode.Flag;
import dev.vt.manifest.toml.TomlNode.Fraction;
import dev.vt.manifest.toml.TomlNode.Other;
import dev.vt.manifest.toml.TomlNode.Table;
import dev.vt.manifest.toml.TomlNode.Text;
import dev.vt.manifest.toml.TomlNode.Whole;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts a valid document to normalized JSON. Sections of {@code environments}, and the {@code deploy} table of a
 * process, get no defaults, because their inherited values are resolved after the merge.
 */
final class Normalizer {
    static final List<String> INHERITED = List.of("workdir", "user", "prestart_timeout_seconds");

    /**
     * Marks a process whose manifest names TERM, which then wins over the image's STOPSIGNAL. TERM is also the stored default, and
     * both forms have always had the same hash, so the mark is not hashed.
     */
    static final String EXPLICIT_TERM = "stop_signal_explicit";

    /**
     * Records which port a process without a health check declares first, before the ports are sorted. Their order has never changed the hash, so this is not
     * hashed either.
     */
    static final String FIRST_PORT = "first_port";

    private Normalizer() {}

    static ObjectNode normalize(Table valid) {
        ObjectNode document = (ObjectNode) convert(valid, ManifestSchema.ROOT);
        for (JsonNode process : document.path("processes")) {
            if (process.path("stop").path("signal").asText().equals("TERM")) {
                ((ObjectNode) process).put(EXPLICIT_TERM, true);
            }
            if (!process.has("health")) {
                process.path("ports")
                        .valueStream()
                        .filter(port -> !Ports.isUdp(port))
                        .findFirst()
                        .ifPresent(port -> ((ObjectNode) process).set(FIRST_PORT, port.path("internal")));
            }
        }
        return complete(document);
    }

    /** Fills in defaults, resolves port names and sorts, in place. Idempotent. */
    static ObjectNode complete(ObjectNode document) {
        fill(document, ManifestSchema.ROOT);
        document.path("processes").properties().forEach(entry -> process((ObjectNode) entry.getValue(), document));
        sort(
                document.get("volumes"),
                Comparator.comparing(volume -> volume.path("name").asText()));
        routes(document, document);
        environments(document);
        return document;
    }

    /** Converts a valid document of any schema, and fills in its defaults. */
    static JsonNode withDefaults(Table valid, TableShape shape) {
        JsonNode document = convert(valid, shape);
        fill(document, shape);
        return document;
    }

    static int defaultMaxReplicas(JsonNode process, JsonNode document) {
        return MountLayout.of(process, document).devices().isEmpty() ? 100 : 1;
    }

    private static JsonNode convert(TomlNode node, Shape shape) {
        return switch (node) {
            case Table table -> {
                ObjectNode out = Json.object();
                table.entries().forEach((name, value) -> {
                    switch (shape) {
                        case TableShape known -> {
                            KnownKey key = known.key(name).orElseThrow();
                            out.set(key.jsonName(), convert(value, key.shape()));
                        }
                        case MapShape map -> out.set(name, convert(value, map.value()));
                        default -> throw invalid(node);
                    }
                });
                yield out;
            }
            case Array array -> {
                Shape element = shape instanceof ListShape list ? list.element() : shape;
                ArrayNode out = Json.array();
                array.items().forEach(item -> out.add(convert(item, element)));
                yield out;
            }
            case Text text ->
                shape instanceof SizeShape
                        ? number(Sizes.bytes(text.value()))
                        : JsonNodeFactory.instance.textNode(text.value());
            case Whole whole ->
                shape instanceof MillisShape ? millis(BigDecimal.valueOf(whole.value())) : number(whole.value());
            case Fraction fraction -> millis(fraction.value());
            case Flag flag -> JsonNodeFactory.instance.booleanNode(flag.value());
            case Other other -> throw invalid(node);
        };
    }

    private static IllegalStateException invalid(TomlNode node) {
        return new IllegalStateException(
                "normalized before it was validated: " + node.at().path());
    }

    private static JsonNode millis(BigDecimal value) {
        return number(value.movePointRight(3).longValueExact());
    }

    private static JsonNode number(long value) {
        return JsonNodeFactory.instance.numberNode(value);
    }

    private static void fill(JsonNode node, Shape shape) {
        switch (shape) {
            case TableShape table -> {
                ObjectNode object = (ObjectNode) node;
                for (KnownKey key : table.keys()) {
                    if (key.defaultValue() != null && !object.has(key.jsonName())) {
                        object.set(key.jsonName(), Json.toTree(key.defaultValue()));
                    }
                    if (object.has(key.jsonName())) {
                        fill(object.get(key.jsonName()), key.shape());
                    }
                }
            }
            case MapShape map -> node.forEach(value -> fill(value, map.value()));
            case ListShape list -> node.forEach(value -> fill(value, list.element()));
            default -> {
                // a leaf
            }
        }
    }

    private static void process(ObjectNode process, JsonNode document) {
        JsonNode env = document.path("env");
        for (String key : INHERITED) {
            if (!process.has(key) && env.has(key)) {
                process.set(key, env.get(key));
            }
        }
        process.path("ports").forEach(port -> {
            if (!port.has("name")) {
                ((ObjectNode) port)
                        .put("name", Ports.defaultName(port.path("internal").asInt(), Ports.isUdp(port)));
            }
        });
        sort(
                process.get("ports"),
                Comparator.comparingInt((JsonNode port) -> port.path("internal").asInt())
                        .thenComparing(port -> Ports.isUdp(port)));
        sort(
                process.get("mounts"),
                Comparator.comparing(mount -> mount.path("path").asText()));
        ObjectNode scaling = process.withObject("/scaling");
        if (!scaling.has("max")) {
            scaling.put("max", defaultMaxReplicas(process, document));
        }
        ObjectNode restart = process.withObject("/restart");
        if (restart.path("policy").asText().equals("on-failure") && !restart.has("max_retries")) {
            restart.put("max_retries", 3);
        }
        resolvePort(process.path("health"), process);
        if (process.path("deploy").isEmpty()) {
            process.remove("deploy");
        }
    }

    /** Replaces the name of a port by its number, so that it does not matter which of the two was written. */
    private static void resolvePort(JsonNode reference, JsonNode process) {
        if (reference.path("port").isTextual()) {
            for (JsonNode port : process.path("ports")) {
                if (port.path("name").asText().equals(reference.path("port").asText())) {
                    ((ObjectNode) reference).set("port", port.get("internal"));
                    return;
                }
            }
        }
    }

    private static void routes(ObjectNode owner, ObjectNode document) {
        owner.path("routes").forEach(route -> {
            ObjectNode object = (ObjectNode) route;
            String hostname = object.path("hostname").asText();
            if (!hostname.isEmpty()) {
                object.put("hostname", Hostnames.normalizeOrWildcard(hostname).orElseThrow());
            }
            if (object.get("redirect_from") instanceof ArrayNode names) {
                for (int i = 0; i < names.size(); i++) {
                    names.set(i, Hostnames.normalize(names.get(i).asText()).orElseThrow());
                }
            }
            String prefix = RouteRules.normalPrefix(object.path("path_prefix").asText());
            if (prefix.isEmpty()) {
                object.remove("path_prefix");
            } else {
                object.put("path_prefix", prefix);
            }
            resolvePort(
                    object,
                    document.path("processes").path(object.path("process").asText()));
        });
        sort(
                owner.get("routes"),
                Comparator.comparing((JsonNode route) -> route.path("hostname").asText())
                        .thenComparingInt(route -> route.path("listen_port").asInt())
                        .thenComparing(route -> route.path("path_prefix").asText())
                        .thenComparing(route -> route.path("kind").asText()));
    }

    private static void environments(ObjectNode document) {
        JsonNode environments = document.path(Overrides.ENVIRONMENTS);
        environments.forEach(environment -> {
            routes((ObjectNode) environment, document);
            environment
                    .path("processes")
                    .properties()
                    .forEach(entry -> resolvePort(
                            entry.getValue().path("health"),
                            document.path("processes").path(entry.getKey())));
        });
        prune(environments);
    }

    /** Removes empty tables. Empty arrays are kept, because they override a list with "none". */
    private static boolean prune(JsonNode node) {
        if (!(node instanceof ObjectNode object)) {
            return false;
        }
        List<String> empty = new ArrayList<>();
        object.properties().forEach(entry -> {
            if (prune(entry.getValue())) {
                empty.add(entry.getKey());
            }
        });
        object.remove(empty);
        return object.isEmpty();
    }

    private static void sort(@Nullable JsonNode array, Comparator<JsonNode> order) {
        if (array instanceof ArrayNode elements) {
            List<JsonNode> sorted = new ArrayList<>();
            elements.forEach(sorted::add);
            sorted.sort(order);
            elements.removeAll();
            elements.addAll(sorted);
        }
    }
}
