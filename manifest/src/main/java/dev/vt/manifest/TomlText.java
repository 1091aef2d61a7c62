package dev.vt.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.vt.kernel.Json;
import dev.vt.manifest.schema.ManifestSchema;
import dev.vt.manifest.schema.Shape;
import dev.vt.manifest.schema.Shape.KnownKey;
import dev.vt.manifest.toml.TomlNode;
import dev.vt.manifest.toml.TomlNode.Place;
import dev.vt.manifest.toml.TomlNode.Table;
import dev.vt.manifest.toml.TomlWriter;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/** Writes normalized JSON as TOML, without the keys that have their default. It is the inverse of {@link Normalizer}. */
final class TomlText {
    private TomlText() {}

    static String of(JsonNode document, Shape.TableShape shape) {
        return TomlWriter.write(table(document, shape, new Place("", 1, 1)), "");
    }

    /** @param normalized a copy, which is changed */
    static String ofManifest(ObjectNode normalized) {
        Set<String> explicitTerm = new HashSet<>();
        normalized.path("processes").properties().forEach(entry -> {
            ObjectNode process = (ObjectNode) entry.getValue();
            if (process.has(Normalizer.EXPLICIT_TERM)) {
                explicitTerm.add("processes." + entry.getKey() + ".stop.signal");
            }
            removeDerived(process, normalized);
        });
        return TomlWriter.write(table(normalized, ManifestSchema.ROOT, new Place("", 1, 1), explicitTerm), "");
    }

    private static void removeDerived(ObjectNode process, JsonNode document) {
        JsonNode env = document.path("env");
        Normalizer.INHERITED.stream()
                .filter(key -> process.path(key).equals(env.path(key)))
                .forEach(process::remove);
        boolean autoscales = process.path("scaling").has("target_requests")
                || process.path("scaling").has("target_cpu_percent");
        if (!autoscales && process.at("/scaling/max").asInt() == Normalizer.defaultMaxReplicas(process, document)) {
            process.withObjectProperty("scaling").remove("max");
        }
        if (process.get("ports") instanceof ArrayNode ports) {
            for (int i = 0; i < ports.size(); i++) {
                ObjectNode port = (ObjectNode) ports.get(i);
                int number = port.path("internal").asInt();
                if (port.path("name").asText().equals(Ports.defaultName(number, Ports.isUdp(port)))) {
                    port.remove("name");
                }
                if (number == process.path(Normalizer.FIRST_PORT).asInt()) {
                    ports.insert(0, ports.remove(i));
                }
            }
        }
    }

    private static Table table(JsonNode object, Shape.TableShape shape, Place at) {
        return table(object, shape, at, Set.of());
    }

    /** @param explicit the paths of the keys that are written even if they have their default */
    private static Table table(JsonNode object, Shape.TableShape shape, Place at, Set<String> explicit) {
        Map<String, TomlNode> entries = new LinkedHashMap<>();
        for (KnownKey key : shape.keys()) {
            JsonNode value = object.path(key.jsonName());
            Place place = new Place(at.child(key.name()), 1, 1);
            boolean hasDefault = key.defaultValue() != null && !explicit.contains(place.path());
            if (value.isMissingNode() || value.isNull() || (hasDefault && isDefault(value, key))) {
                continue;
            }
            TomlNode node = node(value, key.shape(), place, explicit);
            if (!(hasDefault && node instanceof Table inner && inner.entries().isEmpty())) {
                entries.put(key.name(), node);
            }
        }
        return new Table(at, entries);
    }

    /** Compares text, because an int and a long with the same value are different nodes. */
    private static boolean isDefault(JsonNode value, KnownKey key) {
        return value.toString()
                .equals(Json.toTree(Objects.requireNonNull(key.defaultValue())).toString());
    }

    private static TomlNode node(JsonNode value, Shape shape, Place at, Set<String> explicit) {
        return switch (shape) {
            case Shape.TableShape table -> table(value, table, at, explicit);
            case Shape.MapShape map -> {
                Map<String, TomlNode> entries = new LinkedHashMap<>();
                value.properties()
                        .forEach(entry -> entries.put(
                                entry.getKey(),
                                node(
                                        entry.getValue(),
                                        map.value(),
                                        new Place(at.child(entry.getKey()), 1, 1),
                                        explicit)));
                yield new Table(at, entries);
            }
            case Shape.ListShape list ->
                new TomlNode.Array(
                        at,
                        IntStream.range(0, value.size())
                                .mapToObj(i -> node(
                                        value.get(i),
                                        list.element(),
                                        new Place(at.path() + "[" + i + "]", 1, 1),
                                        explicit))
                                .toList());
            case Shape.SizeShape size -> new TomlNode.Text(at, Sizes.text(value.asLong()));
            case Shape.MillisShape millis ->
                new TomlNode.Fraction(at, BigDecimal.valueOf(value.asLong(), 3).stripTrailingZeros());
            case Shape.FlagShape flag -> new TomlNode.Flag(at, value.asBoolean());
            case Shape.IntegerShape whole -> new TomlNode.Whole(at, value.asLong());
            case Shape.PortShape port ->
                value.isNumber() ? new TomlNode.Whole(at, value.asLong()) : new TomlNode.Text(at, value.asText());
            case Shape.TextShape text -> new TomlNode.Text(at, value.asText());
            case Shape.ChoiceShape choice -> new TomlNode.Text(at, value.asText());
        };
    }
}
